//go:build long

package acceptance

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/shopspring/decimal"

	"github.com/amends-ledger/amends/client"
)

// monthly has amounts by month. It lacks those that are zero.
type monthly map[string]string

func (m monthly) add(day, amount string) {
	month, sum := day[:len("2006-01")], decimal.RequireFromString(amount)
	if earlier, ok := m[month]; ok {
		sum = sum.Add(decimal.RequireFromString(earlier))
	}
	m[month] = sum.StringFixed(2)
	if sum.IsZero() {
		delete(m, month)
	}
}

// wantBooksOfTheBank compares each month's net paid, wherever it is given, with the bank's own book.
func (s *practisingShop) wantBooksOfTheBank() {
	ctx := s.t.Context()
	shanghai, err := time.LoadLocation("Asia/Shanghai")
	s.must(err)
	bank := monthly{}
	for line := range bytes.Lines(s.read("bank.jsonl")) {
		var payment struct {
			Amount    string
			SettledAt time.Time `json:"settled_at"`
		}
		s.must(json.Unmarshal(line, &payment))
		bank.add(payment.SettledAt.In(shanghai).Format(time.DateOnly), payment.Amount)
	}
	books := map[string]monthly{}
	add := func(book, month, amount string) {
		if books[book] == nil {
			books[book] = monthly{}
		}
		books[book].add(month, amount)
	}
	for _, month := range slices.Concat(s.months, slices.Collect(maps.Keys(bank))) {
		for _, by := range []string{"month", "customer"} { // they read different views
			report, err := s.merchant.Statistics(ctx, client.StatisticsFilter{By: by, Month: month})
			s.must(err)
			for _, g := range report.Groups {
				add("the report by "+by, month, g.Booked.Net.Amount)
				if slices.Contains(s.months, month) && g.Accepted.Count > 0 {
					s.t.Errorf("the report by %s counts tests in %s: %+v", by, month, g)
				}
			}
		}
		period, err := s.merchant.WalletPeriod(ctx, client.Days{Month: month})
		s.must(err)
		add("the wallet's summary", month, period.Net.Amount)
		for _, row := range s.table("wallet", month) {
			add("the wallet export", month, row["net"])
		}
		for _, row := range s.table("quota", month) {
			if row["kind"] == "month" {
				add("the quota export", month, row["amount"])
			}
		}
		for line := range strings.Lines(string(s.export("journal", "hledger", month))) {
			if posting := strings.Fields(line); len(posting) > 2 && line[0] == ' ' && strings.HasPrefix(posting[0], "expenses:") {
				add("the journal", month, posting[1])
			}
		}
	}
	for e, err := range s.merchant.Events(ctx, client.EventFilter{}) {
		s.must(err)
		if p := e.Payout; p != nil && p.NetAmount != "" && p.Entry != "backfill" {
			add("the feed", p.BookingDay, p.NetAmount)
		}
	}
	if len(books) != 7 || len(bank) == 0 {
		s.t.Fatalf("the bank has %v, and the books are %v", bank, books)
	}
	for name, book := range books {
		if diff := cmp.Diff(bank, book); diff != "" {
			s.t.Errorf("%s (-bank +book):\n%s", name, diff)
		}
	}
}

func (s *practisingShop) export(what, format, month string) []byte {
	return s.run("export", what, "--format", format, "--month", month, "-f", "-")
}

func (s *practisingShop) table(what, month string) (rows []map[string]string) {
	lines, err := csv.NewReader(bytes.NewReader(s.export(what, "csv", month))).ReadAll()
	s.must(err)
	for _, line := range lines[1:] {
		row := map[string]string{}
		for i, column := range lines[0] {
			row[column] = line[i]
		}
		rows = append(rows, row)
	}
	return rows
}
