package exporttest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/ledger"
)

// teaShop is merchant m1, which books each kind of money on a day of its own.
func teaShop(t *testing.T) *books {
	b := emptyBooks(t, 0)
	store, err := orders.OpenFile(filepath.Join(t.TempDir(), "orders.db"))
	check(t, err)
	t.Cleanup(func() { store.Close() })
	b.orders = store
	for no, item := range map[string]string{"set": "Teapot; Tray; =Cup", "pair": "Tray; Teapot", "tin": "Tea tin"} {
		facts := domain.OrderFacts{ID: no, State: domain.OrderCompleted, Total: cny(100_00), Refunded: cny(0)}
		_, err := store.Merge(t.Context(), "m1", orders.Patch{Facts: facts, Item: item, TrackingNumbers: &[]string{"007" + no, "SF" + no}})
		check(t, err)
	}

	m := &trader{id: "m1", now: time.Date(2024, 3, 1, 17, 0, 0, 0, time.UTC)} // 2 March in Shanghai
	profile := domain.Profile{Currency: "CNY", Zone: "Asia/Shanghai", Policy: "p", SelfAfterSales: true, WalletOpen: true}
	phone := domain.Subject{Pseudonym: "ph", Commitment: "c"}
	b.do(t, m, domain.RolePlatform, domain.RegisterMerchant{Profile: profile, Owner: domain.Operator{ID: "boss", Phone: phone}})
	b.do(t, m, domain.RoleOwner, domain.OpenService{Agreement: "1"})
	b.do(t, m, domain.RoleOwner, domain.SetSMSExemption{Max: cny(50_00)})
	b.do(t, m, domain.RolePlatform, domain.CreditWallet{Money: cny(500_00), Reference: "opening"})
	b.do(t, m, domain.RoleOwner, domain.AddAgent{Agent: domain.Operator{ID: "amy", Phone: domain.Subject{Pseudonym: "ph2", Commitment: "c2"}}})
	b.do(t, m, domain.RoleOwner, domain.GrantPermissions{Agent: "amy", Permissions: []string{"view", "initiate", "export"}})
	b.do(t, m, domain.RoleOwner, domain.SetQuota{Agent: "amy", DailyCount: 20})
	submit := func(by string, minor int64, reason, order, chosen string) string {
		terms := domain.PayoutTerms{Money: cny(minor), Reason: reason, Entry: domain.Entries[0], OrderNo: order}
		if chosen != "" {
			terms.Article = article.Tag(order, chosen)
		}
		r, err := b.ledger.Do(t.Context(), ledger.Request{
			Merchant: m.id, Key: fmt.Sprint("pay", minor), Actor: domain.ParseActor(by), EffectiveAt: m.now, Command: domain.RequestPayout{PayoutTerms: terms},
		})
		if err != nil || r.Refusal() != nil {
			t.Fatalf("%+v: %v, %+v", terms, err, r.Refusal())
		}
		no := r.Events[0].(domain.PayoutRequested).Payout
		b.do(t, m, domain.RoleProcessor, domain.SubmitPayout{Payout: no, Rail: "bank"})
		return no
	}
	shared := submit("agent/amy", 10_01, "quality", "set", "")
	chosen := submit("owner", 20_00, "shipping", "pair", "Teapot")
	late := submit("agent/amy", 7_00, "shipping", "tin", "")
	renamed := submit("owner/boss", 3_00, "quality", "pair", "Old tray")
	orderless := submit("owner/boss", 2_00, "quality", "unknown", "")
	b.do(t, m, domain.RoleProcessor, domain.RecordFailed{Payout: submit("agent/amy", 9_00, "quality", "tin", ""), Code: "X"})
	for _, no := range []string{shared, chosen, renamed, orderless} {
		b.do(t, m, domain.RoleProcessor, domain.RecordPaid{Payout: no, RailID: "r-" + no})
	}
	nextDay := func(role domain.Role, c domain.Command) {
		m.now = m.now.Add(24 * time.Hour)
		b.do(t, m, role, c)
	}
	dispute := domain.DisputeID(shared, 1)
	nextDay(domain.RoleProcessor, domain.RecordPaid{Payout: late, RailID: "r-" + late})
	nextDay(domain.RolePlatform, domain.RecordReturned{Payout: chosen, Evidence: "a letter"})
	nextDay(domain.RolePlatform, domain.ReverseReturn{Payout: chosen, Evidence: "another letter"})
	nextDay(domain.RoleProcessor, domain.RecordReturned{Payout: late})
	b.do(t, m, domain.RoleOwner, domain.OpenDispute{Payout: shared})
	nextDay(domain.RolePlatform, domain.ResolveDispute{Payout: shared, Dispute: dispute, Outcome: domain.DisputeUpheld, Recovered: new(cny(5_00))})
	nextDay(domain.RolePlatform, domain.DebitWallet{Money: cny(1_00), Reference: dispute})
	nextDay(domain.RolePlatform, domain.DebitWallet{Money: cny(50_00), Reference: "withdrawal"})
	b.serve(t)
	return b
}

// reportGroupings maps a column of an analyst's table to the report's grouping.
var reportGroupings = map[string]string{"day": "day", "reason": "reason", "requested_by": "requested_by", "article": "item"}

// equalsReport compares a table's net with the report's, by each of some columns and day by day.
func (b *books) equalsReport(t *testing.T, rows []map[string]string, columns ...string) {
	t.Helper()
	type group struct{ Day, Name string }
	for _, column := range columns {
		want, got := map[group]int64{}, map[group]int64{}
		for n := range 10 {
			day := fmt.Sprintf("2024-03-%02d", n+1)
			report, err := b.client(t, "m1").Statistics(t.Context(), client.StatisticsFilter{By: reportGroupings[column], Day: day})
			check(t, err)
			for _, g := range report.Groups {
				if net := minor(g.Booked.Net.Amount); net != 0 {
					want[group{day, g.Group}] = net
				}
			}
		}
		for _, r := range rows {
			if net := minor(r["net"]); net != 0 {
				got[group{r["day"], r[column]}] += net
			}
		}
		if len(want) < 7 {
			t.Errorf("by %s, the report lacks some of the seven days with money: %v", column, want)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("by %s (-report +analyst):\n%s", column, diff)
		}
	}
}

func TestExportsReproduceTheReport(t *testing.T) {
	t.Parallel()
	b := teaShop(t)
	entries := b.exported(t, "m1", types.ExportRequest{What: "wallet", Format: "csv"})
	b.equalsReport(t, entries, "day", "reason", "requested_by")

	articles, goods := map[string][]string{}, map[string][3]string{}
	for _, r := range b.exported(t, "m1", types.ExportRequest{What: "payouts", Format: "xlsx"}) {
		articles[r["payout_no"]] = strings.Split(r["articles"], "; ")
		goods[fmt.Sprint(minor(r["amount"]))] = [3]string{r["article"], r["articles"], r["tracking_numbers"]}
	}
	want := map[string][3]string{
		"1001": {"", "Teapot; Tray; =Cup", "007set; SFset"},
		"2000": {"Teapot", "Teapot", "007pair; SFpair"},
		"700":  {"", "Tea tin", "007tin; SFtin"},
		"900":  {"", "Tea tin", "007tin; SFtin"},
		"300":  {"", "", "007pair; SFpair"},
		"200":  {},
	}
	if diff := cmp.Diff(want, goods); diff != "" {
		t.Errorf("article, articles and tracking numbers, by amount:\n%s", diff)
	}

	var shares []map[string]string
	for _, e := range entries {
		names, left := articles[e["payout_no"]], minor(e["net"])
		for n, name := range slices.Backward(names) { // the first get what rounding leaves
			share := left / int64(n+1)
			left -= share
			shares = append(shares, map[string]string{"day": e["day"], "article": name, "net": cny(share).Amount()})
		}
	}
	b.equalsReport(t, shares, "article")
}

func TestTranslatedWalletExportNamesReasonAndAgent(t *testing.T) {
	t.Parallel()
	rows := teaShop(t).exported(t, "m1", types.ExportRequest{What: "wallet", Format: "csv", Language: "zh-Hans", Translate: true, Kind: []string{"return"}})
	last := rows[len(rows)-1]
	agent := explain.Label("zh-Hans", explain.Role, "agent") + " amy"
	if last["打款原因"] != "补运费" || last["申请人"] != agent {
		t.Errorf("the return is exported as %v", last)
	}
}

// queryWith returns the one query of the manual in a language that contains a text.
func queryWith(t *testing.T, language, text string) string {
	t.Helper()
	found := slices.DeleteFunc(blocks(t, language), func(query string) bool { return !strings.Contains(query, text) })
	if len(found) != 1 {
		t.Fatalf("%d queries in %s contain %q", len(found), language, text)
	}
	return found[0]
}

func (a answer) byName() (rows []map[string]string) {
	for _, cells := range a.Rows {
		row := map[string]string{}
		for i, cell := range cells {
			row[a.Columns[i]] = cell
		}
		rows = append(rows, row)
	}
	return rows
}

func TestDocumentedSQLReproducesTheReport(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds or starts third-party programs")
	}
	t.Parallel()
	b := teaShop(t)
	t.Run("DuckDB", func(t *testing.T) {
		dir := t.TempDir()
		for _, what := range []string{"wallet", "payouts"} {
			file := b.exportFile(t, "m1", types.ExportRequest{What: what, Format: "parquet"})
			check(t, os.WriteFile(filepath.Join(dir, what+".parquet"), file.Bytes(), 0o600))
		}
		answers := duck(t, dir, queryWith(t, "duckdb", "sum(net)"), queryWith(t, "duckdb", "articles"))
		b.equalsReport(t, answers[0].byName(), "day", "reason", "requested_by")
		b.equalsReport(t, answers[1].byName(), "day", "reason", "requested_by", "article")
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		rows := openServer(t, b.log).ask(t, queryWith(t, "postgres-only", "statistics_days_report"))[0].byName()
		for _, r := range rows {
			if r["requested_by"] == "owner" { // as the page says
				r["requested_by"] = "owner/boss"
			}
		}
		b.equalsReport(t, rows, "day", "reason", "requested_by")
	})
}
