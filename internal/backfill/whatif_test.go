package backfill

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"os"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// TestWhatIf runs the retailer's plan under a looser policy, and asks what the plan's own
// policy would have decided. It comes to what the plan comes to, figure for figure. Meanwhile it
// asks the ledger where merchants stand, and wants the past to say the same afterwards.
func TestWhatIf(t *testing.T) {
	if testing.Short() {
		t.Skip("long: replays real data")
	}
	in, err := Load(Files{
		Open: func(name string) (io.ReadCloser, error) { return os.Open(name) }, Plan: "../demo/dataset/plans/retail-d.yaml",
	})
	if err != nil {
		t.Fatal(err)
	}
	policy := in.Policy
	in.Policy.AmountMax = &domain.Money{Minor: 2 * policy.AmountMax.Minor, Currency: in.Currency}
	in.Policy.OrderCountMax, in.Policy.OrderPercentMax = policy.OrderCountMax+1, nil
	in.Policy.SMSExemptDailyAmount, in.Policy.ReasonsDenied = nil, nil
	h := newHarness(t)
	asked := ask(t, h, in.Merchants)
	loose, err := Run(within(t, 2*time.Minute), in, h.Parts)
	if err != nil {
		t.Fatal(err)
	}
	compareAnswers(t, h, asked())

	accepted := map[string]bool{} // by payout no.
	external := map[string]string{}
	got := map[string]any{}
	outcomes, before, confirmation := map[string]*Figure{}, map[string]*Figure{}, map[string]int{}
	balances := map[string]any{}
	streams := []string{domain.UnroutedStream}
	for _, m := range in.Merchants {
		streams = append(streams, domain.MerchantStream(m))
	}
	turned := 0
	for _, stream := range streams {
		id, _ := domain.MerchantOfStream(stream)
		w := replay.NewWhatIf(policy, time.Time{}, time.Time{}, replay.Folded{M: domain.NewMerchant(id)}, nil)
		for e, err := range h.Store.ReadStream(t.Context(), stream, 0, eventstore.ReadOptions{}) {
			if err == nil {
				err = w.Fold(&e)
			}
			if err != nil {
				t.Fatal(err)
			}
			if e.Type == "PayoutRequested" || e.Type == "PayoutRefused" {
				no, _ := domain.PayoutOf(e.Data)
				accepted[no] = e.Type == "PayoutRequested"
				var asked domain.PayoutTerms
				if err := json.Unmarshal(e.Data, &asked); err != nil {
					t.Fatal(err)
				}
				external[asked.External] = no
			}
		}
		r := w.Result()
		add := func(to map[string]*Figure, from map[string]replay.Sum) {
			for name, sum := range from {
				if to[name] == nil {
					to[name] = &Figure{Sum: domain.Money{Currency: in.Currency}}
				}
				m, err := domain.ParseMoney(sum.Amount, in.Currency)
				if err != nil {
					t.Fatal(err)
				}
				to[name].Count, to[name].Sum.Minor = to[name].Count+sum.Count, to[name].Sum.Minor+m.Minor
			}
		}
		add(outcomes, r.After)
		add(before, r.Before)
		for how, n := range r.Confirmation {
			confirmation[how] += n
		}
		if len(r.Changes) != r.Otherwise {
			t.Fatalf("%s: %d of %d changes are named; the test needs all", stream, len(r.Changes), r.Otherwise)
		}
		for _, c := range r.Changes {
			accepted[c.Payout] = len(c.Failures) == 0
			turned++
		}
		if stream != domain.UnroutedStream {
			balances[id] = r.Available
		}
	}
	ids := sha256.New()
	for i := range in.Rows {
		if accepted[external[in.Rows[i].ID]] {
			ids.Write([]byte(in.Rows[i].ID + "\n"))
		}
	}
	figures := func(of map[string]*Figure) (v map[string]any) {
		text, err := json.Marshal(of)
		if err := errors.Join(err, json.Unmarshal(text, &v)); err != nil {
			t.Fatal(err)
		}
		return v
	}
	got["outcomes"], got["wallet_balances"], got["accepted_ids_sha256"] = figures(outcomes), balances, hex.EncodeToString(ids.Sum(nil))
	got["confirmation"] = map[string]any{"sms_exempt": float64(confirmation["exempt"]), "sms": float64(confirmation["sms"])}

	data, err := os.ReadFile("../demo/dataset/plans/retail-d.expected.json")
	var want map[string]any
	if err := errors.Join(err, json.Unmarshal(data, &want)); err != nil {
		t.Fatal(err)
	}
	delete(want, "accepted_per_month")
	delete(want, "accepted_per_reason")
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("what the plan's policy would have decided (-backfill +what-if):\n%s", diff)
	}
	as := map[string]*Figure{}
	for name, f := range loose.Outcomes {
		as[name] = &f
	}
	if diff := cmp.Diff(figures(as), figures(before)); diff != "" {
		t.Errorf("what the looser policy decided (-backfill +what-if):\n%s", diff)
	}
	if turned < 300 {
		t.Errorf("%d requests turn out otherwise: the two policies are too much alike to tell anything", turned)
	}
}
