package compare

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

// side is one of the two binaries.
type side struct {
	tb        testing.TB // owns the fake providers
	name, dir string
	binary    string
	token     string   // of the platform role, in the template and its copies
	alipay    bool     // payouts go to Alipay accounts
	bankRail  bool     // payouts go to bank accounts
	env       []string // of the service
	meet      func()   // waits for the other side
	sizes

	filled func() (string, error) // the large ledger, which both sides copy
}

// template is the ledger of which each run gets a copy, and home that copy.
func (s *side) template() string { return filepath.Join(s.dir, "template") }
func (s *side) home() string     { return filepath.Join(s.dir, "home") }

// prepare finds or builds the binary, and lets it create the template. source is a binary, a
// commit, or "" for the working tree.
func (s *side) prepare(ctx context.Context, source string) (err error) {
	if err := os.Mkdir(s.dir, 0o700); err != nil {
		return err
	}
	if info, statErr := os.Stat(source); statErr == nil && info.Mode().IsRegular() {
		s.binary, err = filepath.Abs(source)
	} else {
		err = s.build(ctx, source)
	}
	if err != nil {
		return err
	}
	return s.createLedger(ctx, s.template(), s.merchants)
}

// build uses no CPU profile for either side: one that was recorded for other code would favor the
// side that it fits.
func (s *side) build(ctx context.Context, commit string) error {
	s.binary = filepath.Join(s.dir, "amends")
	root := "."
	var steps [][]string
	if commit != "" {
		root = filepath.Join(s.dir, "source")
		steps = [][]string{{"git", "archive", "--prefix=source/", "-o", root + ".tar", commit}, {"tar", "-xf", root + ".tar", "-C", s.dir}}
	}
	for _, step := range append(steps, []string{"go", "build", "-C", root, "-buildvcs=false", "-pgo=off", "-o", s.binary, "./cmd/amends"}) {
		if out, err := exec.CommandContext(ctx, step[0], step[1:]...).CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w\n%s", strings.Join(step, " "), err, out)
		}
	}
	return nil
}

// policy has limits that no payout of the benchmarks meets. It names only keys that every release knows.
const policy = `name: measured
currency: CNY
agreement_version: "1"
amount_max: "` + plenty + `"
merchant_daily_amount: "` + plenty + `"
customer_daily_amount: "` + plenty + `"
approval_percent: "30"
approval_floor: "` + plenty + `"
sms_exempt_max: "` + plenty + `"
sms_exempt_daily_amount: "` + plenty + `"
sms_exempt_daily_count: 1000000
order_required: true
order_window_days: 90
order_count_max: 1000
order_percent_max: "100"
duplicate_minutes: 10
customer_required: true
customer_count_max: 1000
customer_count_days: 30
`

const plenty = "1000000000.00"

// setupCallers share the syncs of registering merchants.
const setupCallers = 32

// createLedger runs the setup commands before it registers the merchants.
func (s *side) createLedger(ctx context.Context, home string, merchants int, setup ...[]string) (err error) {
	file := filepath.Join(s.dir, "policy.yaml")
	if err := os.WriteFile(file, []byte(testpolicy.Short(policy)), 0o600); err != nil {
		return err
	}
	for _, args := range append([][]string{{"policy", "publish", file}}, setup...) {
		if _, err := s.command(ctx, home, args...); err != nil {
			return err
		}
	}
	s.token, err = s.issueToken(ctx, home)
	if err != nil {
		return err
	}
	service := &bench.Service{Home: home, Token: s.token, Env: s.env}
	defer func() { err = errors.Join(err, service.Stop()) }()
	c, err := s.start(ctx, service)
	if err != nil {
		return err
	}
	group, registering := errgroup.WithContext(ctx)
	group.SetLimit(setupCallers)
	for i := range merchants {
		group.Go(func() error { return register(registering, c.Merchant(bench.MerchantName(i))) })
	}
	if err := group.Wait(); err != nil {
		return err
	}
	if s.bankRail { // the load below names no bank account
		return service.CatchUp(ctx)
	}
	// One payout of the first merchant: Run returns when the views and dispatchers have caught up.
	_, err = service.Run(ctx, bench.Load{For: time.Nanosecond, Merchants: 1, Callers: 1, Alipay: s.alipay})
	return err
}

func (s *side) issueToken(ctx context.Context, home string) (string, error) {
	issued, err := s.command(ctx, home, "token", "issue", "--role", "platform", "--subject", "market", "--ttl", "240h")
	return strings.TrimSpace(issued.out), err
}

// register creates a merchant whose agent may pay without SMS.
func register(ctx context.Context, m client.Merchant) error {
	owner, agent, much := client.As("owner/boss"), bench.AgentName(0), types.Money{Amount: plenty, Currency: "CNY"}
	failure := func(_ client.Answer[types.Changed], err error) error { return err }
	return errors.Join(
		failure(m.Put(ctx, types.MerchantPut{
			Profile: types.MerchantProfile{
				Mode: "POP-SOP", EntityType: "jingxi_enterprise", SelfAfterSales: true, WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "measured",
			},
			Owner: &types.Operator{ID: "boss", Phone: "13800138000"},
		})),
		failure(m.OpenService(ctx, "1", owner)),
		failure(m.SetSMSExemption(ctx, much, owner)),
		failure(m.Credit(ctx, types.Movement{Money: much, Reference: "opening"})),
		failure(m.AddAgent(ctx, types.Operator{ID: agent, Phone: "13900139001"}, owner)),
		failure(m.GrantPermissions(ctx, agent, []string{"view", "initiate", "export"}, owner)),
		failure(m.SetQuota(ctx, agent, types.QuotaPut{PerPayout: &much, DailyAmount: &much, MonthlyAmount: &much}, owner)),
	)
}

func (s *side) start(ctx context.Context, service *bench.Service) (*client.Client, error) {
	if err := service.Start(ctx, s.binary); err != nil {
		return nil, err
	}
	return client.New("http://"+service.Addr, client.Options{Tokens: client.Token(s.token)})
}

// measure runs a benchmark on a new copy of the template.
func (s *side) measure(ctx context.Context, b benchmark) (_ []figure, err error) {
	defer func() { err = errors.Join(err, os.RemoveAll(s.home())) }()
	if out, err := exec.CommandContext(ctx, "cp", "-Rp", s.template(), s.home()).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("copy the ledger: %w\n%s", err, out)
	}
	return b.measure(s, ctx)
}

// finished is a command that succeeded.
type finished struct {
	out     string
	process *os.ProcessState
}

func (f finished) cpuSeconds() float64 {
	return (f.process.UserTime() + f.process.SystemTime()).Seconds()
}

// timed runs a subcommand while the other side runs it too.
func (s *side) timed(ctx context.Context, args ...string) (finished, error) {
	s.meet()
	return s.command(ctx, s.home(), args...)
}

// command runs a subcommand on a data directory.
func (s *side) command(ctx context.Context, home string, args ...string) (finished, error) {
	cmd := exec.CommandContext(ctx, s.binary, append(args, "--home", home)...)
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr, cmd.Env = &out, &errs, slices.Concat(os.Environ(), []string{"AMENDS_CONTEXT="}, s.env)
	if err := cmd.Run(); err != nil {
		return finished{}, fmt.Errorf("amends %s: %w\n%s%s", strings.Join(args, " "), err, &out, &errs)
	}
	return finished{out.String(), cmd.ProcessState}, nil
}
