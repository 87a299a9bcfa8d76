package importer

import (
	"cmp"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// OwnReason is a shop's own word in the column of reasons.
type OwnReason struct {
	Text string // or columns.Empty
	Code string // the answer, which may be columns.Skip
	Rows []*SheetRow
	Open bool // the policy would refuse its rows. A past payout without a reason counts for every reason
}

// Answer is the entry of --columns that gives the word a code.
func (o *OwnReason) Answer(code string) string { return "reason:" + o.Text + "=" + code }

// ReasonsOf lists the reasons that a person can choose under a policy.
func ReasonsOf(p *domain.Policy) []string {
	all := slices.Clone(p.ReasonsAllowed)
	if len(all) == 0 { // any: those that have a label
		all = slices.Clone(Reasons)
		for _, code := range slices.Sorted(maps.Keys(p.ReasonLabels)) {
			if !slices.Contains(all, code) {
				all = append(all, code)
			}
		}
	}
	return slices.DeleteFunc(all, func(r string) bool { return slices.Contains(p.ReasonsDenied, r) })
}

// findReasons collects the words that name no reason of the policy, and applies the answers about them.
func (s *Sheet) findReasons() {
	in, earlier := s.in, s.terms.Policy
	earlier.ReasonsDenied = nil // a past payout may be older than that
	allowed, known := ReasonsOf(&s.terms.Policy), ReasonsOf(&earlier)
	codes, words := map[string]string{}, map[string]*OwnReason{} // by cell: a file has few, and each takes a search through every language
	for _, r := range s.Rows {
		text := r.Text("reason")
		if _, isRead := codes[text]; !isRead {
			codes[text] = s.terms.reason(text)
		}
		if slices.Contains(known, codes[text]) {
			r.known = codes[text]
		}
		needsNone := !in.isBatch() && (text == "" || r.known != "")
		if !r.IsOffered() || needsNone || slices.Contains(allowed, codes[text]) {
			continue
		}
		word := words[text]
		if word == nil {
			word = &OwnReason{Text: cmp.Or(plainWord(text), columns.Empty)}
			word.Code = s.chosenReason(word.Text, allowed)
			isRefused := text == "" || r.known != "" || len(s.terms.Policy.ReasonsAllowed) > 0
			word.Open = word.Code == "" && isRefused && in.isBatch()
			words[text], s.Reasons = word, append(s.Reasons, word)
		}
		word.Rows, r.reason = append(word.Rows, r), word.Code
		if word.Code == columns.Skip {
			r.reason, r.Skip = "", in.Say("sheet.reason.skipped", "text", inQuotes(text))
		}
	}
}

// chosenReason returns the answer for a word, or "" if there is none that the policy allows.
func (s *Sheet) chosenReason(word string, allowed []string) (code string) {
	for _, key := range []string{word, columns.Any} {
		isFound := s.in.anyMapping(func(l *columns.Layout) bool {
			code = s.terms.reason(l.Reasons[key])
			return code == columns.Skip || slices.Contains(allowed, code)
		})
		if isFound {
			return code
		}
	}
	return ""
}

// reason returns the code of a reason that is named by its code, by a label or by an everyday word.
func (t Terms) reason(text string) string {
	code := t.labelledReason(text)
	if _, own := t.Policy.ReasonLabels[code]; own || slices.Contains(t.Policy.ReasonsAllowed, code) {
		return code
	}
	return cmp.Or(everydayReasons[code], code)
}

func (t Terms) labelledReason(text string) string {
	text = labelled(text, slices.Sorted(maps.Keys(t.Policy.ReasonLabels)), func(code string) []string { return []string{t.Policy.ReasonLabels[code]} })
	if _, own := t.Policy.ReasonLabels[text]; own {
		return text
	}
	text, _ = Coded(explain.Reason, text, Reasons...)
	return labelled(text, Reasons, func(code string) []string { return translations("short.label.reason." + code) })
}

// everydayReasons are what staff write in place of a reason's label.
var everydayReasons = map[string]string{
	"差价": domain.ReasonPriceDifference, "差價": domain.ReasonPriceDifference, "退差价": domain.ReasonPriceDifference, "退差價": domain.ReasonPriceDifference,
	"运费": domain.ReasonShipping, "運費": domain.ReasonShipping, "邮费": domain.ReasonShipping, "郵費": domain.ReasonShipping,
	"质量": domain.ReasonQuality, "质量问题": domain.ReasonQuality, "品質": domain.ReasonQuality, "品質問題": domain.ReasonQuality,
}
