//go:build long

package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/orders"
)

// The steps of docs/operating/shop-database.md, after the one that names the shop.
const (
	stepUser = iota + 1
	stepImport
	stepTimer
	stepStop
)

// scheduledShop is a shop's database and a served ledger, connected by the commands of the page.
type scheduledShop struct {
	*running
	db          *mariaDB
	system, dir string
	steps       []string
	api         *client.Client
	cases       []shopCase
}

// shopCase is a line of testdata/shops/SYSTEM.cases.jsonl. Its rows are invented, and written as
// the shop's source code would write them.
type shopCase struct {
	Case, Ask string
	Rows      map[string][]map[string]json.RawMessage
	Expect    json.RawMessage // facts, or "no order"
}

func TestShopDatabasePage(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts MariaDB")
	}
	t.Parallel()
	db := startMariaDB(t)
	for _, test := range []struct{ system, order, refund string }{
		{"crmeb", "cp9001", "UPDATE eb_store_order SET status = -2, refund_status = 2, refund_price = 80 WHERE id = 1"},
		{"shopxo", "20261220233000000001", "UPDATE sxo_order SET status = 6, pay_status = 2, refund_price = 80 WHERE id = 1"},
		{"likeshop", "202612202330000001", "UPDATE ls_order SET order_status = 4, refund_status = 2, refund_amount = 80 WHERE id = 1"},
	} {
		t.Run(test.system, func(t *testing.T) { // one after another: the page has one database user
			s := newScheduledShop(t, db, test.system)
			s.mustRun(stepUser, stepImport, stepTimer)
			s.checkCases()
			s.checkUserIsLimited()
			s.checkUnchangedRun()
			switch test.system {
			case "crmeb":
				s.checkSplitOrder()
			case "likeshop":
				s.checkRefundInProgress()
			}
			s.wantPayout(test.order, "5.00", "shipping", "")
			s.sql(test.refund)
			s.checkBrokenExports(test.order)
			s.mustRun(stepImport)
			s.wantPayout(test.order, "6.00", "quality", "ORDER_")
			s.checkSchedule()
		})
	}
}

func newScheduledShop(t *testing.T, db *mariaDB, system string) *scheduledShop {
	s := &scheduledShop{running: serveHome(t, shopHome(t), "--nats", "off"), db: db, system: system, dir: t.TempDir()}
	var err error
	s.api, err = client.New(s.url, client.Options{Tokens: client.Token(s.token("platform"))})
	check(t, err)
	shops, err := filepath.Abs(filepath.Join(guidesRoot, "deploy", "shops"))
	check(t, err)
	page := s.read(guidesRoot, "docs/operating/shop-database.md")
	unit := s.read(shops, "amends-orders@.service")
	start := regexp.MustCompile(`ExecStart=(.*)%i`).FindStringSubmatch(unit)[1]
	if !strings.Contains(page, start+`"$MERCHANT"`) {
		t.Errorf("the unit runs %s, and the page does not", start)
	}
	// Only the machine differs from the page: its folders, its port and its user.
	here := strings.NewReplacer("/usr/share/amends/shops", shops, "/etc/amends", s.dir, "/etc/systemd/system", s.dir,
		"3306", strconv.Itoa(db.port), " -g amends", "", "runuser -u amends -- ", "")
	for _, block := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(page, -1) {
		s.steps = append(s.steps, here.Replace(block[1]))
	}
	if len(s.steps) != stepStop+1 {
		t.Fatalf("the page has %d steps", len(s.steps))
	}
	s.steps[0] = strings.NewReplacer("crmeb", system, "=shop\n", "="+demo.Shop+"\n").Replace(s.steps[0])
	check(t, os.WriteFile(filepath.Join(s.dir, "amends.yaml"), []byte("home: "+string(s.home)+"\n"), 0o600))
	check(t, runSQL(db.admin, "DROP USER IF EXISTS 'amends_orders'@'127.0.0.1'; CREATE DATABASE "+system))
	s.sql(s.read("testdata/shops", system+".tables.sql"))
	s.insertCases()
	return s
}

func (s *scheduledShop) read(dir, name string) string {
	text, err := os.ReadFile(filepath.Join(dir, name))
	check(s.t, err)
	return string(text)
}

func (s *scheduledShop) sql(statements string) {
	s.t.Helper()
	check(s.t, runSQL(s.db.admin, "USE "+s.system+";\n"+statements))
}

// insertCases moves the cases' two times to the last days, and inserts their rows.
func (s *scheduledShop) insertCases() {
	china, text := time.FixedZone("", 8*3600), s.read("testdata/shops", s.system+".cases.jsonl")
	var moves []string
	for i, written := range []int64{1797780600, 1797867000} {
		moved := time.Now().AddDate(0, 0, i-3).In(china)
		moves = append(moves, fmt.Sprint(written), fmt.Sprint(moved.Unix()), time.Unix(written, 0).In(china).Format(time.RFC3339), moved.Format(time.RFC3339))
	}
	var inserts strings.Builder
	inserts.WriteString("SET sql_mode = 'STRICT_ALL_TABLES';\n") // JSON's strings are then SQL's
	for line := range strings.Lines(strings.NewReplacer(moves...).Replace(text)) {
		var c shopCase
		check(s.t, json.Unmarshal([]byte(line), &c))
		s.cases = append(s.cases, c)
		for table, rows := range c.Rows {
			for _, row := range rows {
				var cells []string
				for column, value := range row {
					cells = append(cells, fmt.Sprintf("`%s` = %s", column, value))
				}
				fmt.Fprintf(&inserts, "INSERT INTO %s SET %s;\n", table, strings.Join(cells, ", "))
			}
		}
	}
	s.sql(inserts.String())
}

// run pastes steps of the page into a shell, which has no systemd.
func (s *scheduledShop) run(steps ...int) (string, error) {
	script := fmt.Sprintf("mysql() { command mysql --defaults-file=%q \"$@\"; }\nsystemctl() { :; }\n%s", s.db.admin, s.steps[0])
	for _, step := range steps {
		script += s.steps[step]
	}
	sh := exec.Command("sh", "-ec", script)
	sh.Env = append(os.Environ(), "HOME="+s.dir, "XDG_CONFIG_HOME="+s.dir, "AMENDS_CONFIG="+s.dir+"/amends.yaml", "PATH="+s.dir+":"+os.Getenv("PATH"))
	out, err := sh.CombinedOutput()
	return string(out), err
}

func (s *scheduledShop) mustRun(steps ...int) {
	s.t.Helper()
	out, err := s.run(steps...)
	if err != nil {
		s.t.Fatalf("steps %v: %v\n%s", steps, err, out)
	}
}

func (s *scheduledShop) order(no string) (types.Order, error) {
	return s.api.Merchant(demo.Shop).Order(s.t.Context(), no)
}

func (s *scheduledShop) checkCases() {
	for _, c := range s.cases {
		o, err := s.order(c.Ask)
		var want map[string]string
		if json.Unmarshal(c.Expect, &want) != nil {
			if !client.IsNotFound(err) {
				s.t.Errorf("%s: %+v, %v", c.Case, o, err)
			}
			continue
		}
		if err != nil {
			s.t.Errorf("%s: %v", c.Case, err)
			continue
		}
		got := map[string]string{"order_no": o.OrderNo, "state": o.StateRead, "total": o.Paid.Amount, "refunded": o.Refunded.Amount}
		for name, at := range map[string]*time.Time{"placed_at": o.PlacedAt, "completed_at": o.CompletedAt} {
			if at != nil {
				got[name] = at.In(time.FixedZone("", 8*3600)).Format(time.RFC3339)
			}
		}
		if o.Item != "" {
			got["item"] = o.Item
		}
		// The API masks accounts. The customer's finds the order, and the payee's shows its ends.
		found, err := s.api.Merchant(demo.Shop).SearchOrders(s.t.Context(), want["customer_account"], client.Page{})
		if err == nil && len(found.Orders) == 1 && found.Orders[0].OrderNo == o.OrderNo {
			got["customer_account"] = want["customer_account"]
		}
		if o.Payee != "" {
			got["payee"] = o.Payee
			if regexp.MustCompile("^" + regexp.MustCompile(`\*+`).ReplaceAllString(o.Payee, ".*") + "$").MatchString(want["payee"]) {
				got["payee"] = want["payee"]
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			s.t.Errorf("%s:\n%s", c.Case, diff)
		}
	}
}

func (s *scheduledShop) checkUserIsLimited() {
	table := map[string]string{"crmeb": "eb_store_order", "shopxo": "sxo_order", "likeshop": "ls_order"}[s.system]
	s.sql("ALTER TABLE " + table + " ADD user_phone text")
	for _, statement := range []string{"DELETE FROM " + table, "SELECT user_phone FROM " + table} {
		err := runSQL(filepath.Join(s.dir, "orders", demo.Shop+".cnf"), statement)
		if err == nil || !strings.Contains(err.Error(), "command denied") {
			s.t.Errorf("%s: %v", statement, err)
		}
	}
}

func (s *scheduledShop) position() int64 {
	who, err := s.api.Caller(s.t.Context())
	check(s.t, err)
	return who.Position
}

func (s *scheduledShop) checkUnchangedRun() {
	before, first := s.position(), time.Now().Unix()
	s.until("the export has another change time", func() bool { return time.Now().Unix() > first })
	s.mustRun(stepImport)
	if after := s.position(); after != before {
		s.t.Errorf("a run that changed nothing moved the log from %d to %d", before, after)
	}
}

// wantPayout requests a payout, and expects a refusal that starts with code, or none.
func (s *scheduledShop) wantPayout(order, amount, reason, code string, additionalTo ...string) (receipt types.PayoutReceipt) {
	s.t.Helper()
	request := types.PayoutRequest{OrderNo: order, Money: types.Money{Amount: amount, Currency: "CNY"}, Reason: reason}
	if additionalTo != nil {
		request.AdditionalTo = &additionalTo
	}
	body, err := json.Marshal(request)
	check(s.t, err)
	status, answer := s.ask("agent", "POST", shopPayouts, client.NewKey(), string(body))
	if code != "" {
		if status != http.StatusUnprocessableEntity || !strings.Contains(string(answer), `"code":"`+code) {
			s.t.Errorf("%s on %s: %d %s, want %s", amount, order, status, answer, code)
		}
		return receipt
	}
	if status != http.StatusCreated {
		s.t.Fatalf("%s on %s: %d %s", amount, order, status, answer)
	}
	check(s.t, json.Unmarshal(answer, &receipt))
	return receipt
}

// The purchase cp9006 has 20.00 left, whichever of its numbers is used.
func (s *scheduledShop) checkSplitOrder() {
	first := s.wantPayout("cp9007", "12.00", "shipping", "").PayoutNo
	s.wantPayout("cp9008", "8.01", "quality", "ORDER_", first)
	second := s.wantPayout("cp9008", "8.00", "quality", "", first).PayoutNo
	s.wantPayout("cp9006", "0.10", "other", "ORDER_", first, second)
	o, err := s.order("cp9006")
	if err != nil || o.Compensated.Amount != "20.00" {
		s.t.Errorf("%+v, %v", o, err)
	}
}

func (s *scheduledShop) checkRefundInProgress() {
	s.sql("INSERT INTO ls_order_goods (order_id, goods_name, refund_status) VALUES (2, 'tea', 1)")
	s.mustRun(stepImport)
	if receipt := s.wantPayout("202612202330000002", "5.00", "shipping", ""); !receipt.RefundOpen {
		s.t.Errorf("%+v", receipt)
	}
}

// checkBrokenExports runs the import with clients that fail, or lose the end without a word.
func (s *scheduledShop) checkBrokenExports(refunded string) {
	real, err := exec.LookPath("mysql")
	check(s.t, err)
	wrapper := filepath.Join(s.dir, "mysql")
	for _, fault := range []string{"; exit 1", "| head -n 3", "| head -c -5", "> /dev/null"} {
		check(s.t, os.WriteFile(wrapper, fmt.Appendf(nil, "#!/bin/sh\n%s \"$@\" %s\n", real, fault), 0o700))
		out, failed := s.run(stepImport)
		o, err := s.order(refunded)
		if failed == nil || err != nil || o.Refunded.Amount != "0.00" {
			s.t.Errorf("mysql %s: %v, refunded %s, %v\n%s", fault, failed, o.Refunded.Amount, err, out)
		}
	}
	check(s.t, os.Remove(wrapper))
}

// checkSchedule looks at what Health reads, before and after the page's last command.
func (s *scheduledShop) checkSchedule() {
	late := func(after time.Duration) int {
		table, err := orders.OpenFile(s.home.OrdersFile())
		check(s.t, err)
		all, err := table.LateImports(s.t.Context(), time.Now().Add(after))
		check(s.t, err, table.Close())
		return len(all)
	}
	s.stop(syscall.SIGTERM)
	got := []int{late(0), late(31 * time.Minute)}
	s.mustRun(stepStop)
	if diff := cmp.Diff([]int{0, 1, 0}, append(got, late(31*time.Minute))); diff != "" {
		s.t.Error("late imports:", diff)
	}
}
