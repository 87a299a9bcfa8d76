// Package casefile writes the printable documents of a dispute case: the case file, and the
// customer's copy, which has nothing internal. Each is one HTML page that loads nothing else.
package casefile

import (
	"cmp"
	_ "embed"
	"encoding/base64"
	"html/template"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
	"github.com/amends-ledger/amends/internal/dispute/overview"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Case is what the documents are made from.
type Case struct {
	types.DisputeCase
	Files  types.Attachments // of the disputed payout
	Story  *replay.Story
	MadeAt time.Time
	// Read returns the content of one of Files, or nil if it is lost.
	Read func(sha256 string) ([]byte, error)
}

// maxPictureBytes keeps a document within what the client accepts. Further pictures are only listed.
const maxPictureBytes = 32 << 20

//go:embed page.html
var source string

var page = template.Must(template.New("case").Funcs(template.FuncMap{"style": func() template.CSS { return narrative.Style + overview.PrintStyle }}).Parse(source))

// document is all that the template can see, so what is left out here cannot be printed.
type document struct {
	*texts.Language
	Lang                    explain.Lang
	Title, Made             string
	Internal                bool
	Facts, Outcome, Sources []narrative.Fact
	Payout                  *narrative.View
	History                 []entry
	Files                   []file
}

type entry struct {
	What, Side, Money, Text, At, By string
	Internal                        bool
}

type file struct {
	Name, SHA256, At, By string
	Erased               bool
	Picture              template.URL // a data URL
}

// Write writes the case file, or the customer's copy if o.ForCustomer is set.
func Write(w io.Writer, c *Case, o narrative.Options) error {
	o.Zone = cmp.Or(o.Zone, time.UTC)
	b := builder{c, o, texts.In(string(o.Lang))}
	files, err := b.files()
	if err != nil {
		return err
	}
	d := document{
		Language: b.Language, Lang: o.Lang, Title: b.Say("casefile.title", "no", c.Dispute.Dispute), Made: b.time(&c.MadeAt), Internal: !o.ForCustomer,
		Facts: b.facts(), Outcome: b.outcome(), Payout: narrative.Of(c.Story, o), History: b.history(), Files: files,
	}
	if o.ForCustomer {
		d.Title = b.Say("casefile.copy", "no", c.Dispute.Dispute)
	} else {
		d.Sources = nonEmpty(
			narrative.Fact{Name: b.receipt(), Value: b.status(c.Files.Receipt)},
			narrative.Fact{Name: b.Say("attachment.kind.statement_line"), Value: b.status(c.Files.StatementLine)},
		)
	}
	return page.Execute(w, d)
}

type builder struct {
	c *Case
	narrative.Options
	*texts.Language
}

func (b builder) facts() []narrative.Fact {
	c, due := b.c, ""
	if c.Outcome == "" {
		due = b.time(&c.AnswerBy)
	}
	kind, claimed := c.Kind, c.Claimed
	if b.ForCustomer { // what staff suspect or want back is not the customer's complaint
		kind, claimed = "", nil
		for _, e := range slices.Backward(c.History) {
			if e.Side == domain.SideCustomer {
				kind, claimed = cmp.Or(e.Kind, kind), cmp.Or(e.Money, claimed)
			}
		}
	}
	if kind != "" {
		kind = b.label("dispute_kind", kind)
	}
	return nonEmpty(
		b.fact("replay.merchant", cmp.Or(c.MerchantName, c.Merchant)),
		narrative.Fact{Name: explain.Header(b.Lang, "payouts", "payout_no"), Value: c.PayoutNo},
		b.fact("case.kind", kind),
		b.fact("casefile.claimed", money(claimed)),
		b.fact("case.opened", b.time(&c.OpenedAt)),
		b.fact("case.due", due),
	)
}

func (b builder) outcome() []narrative.Fact {
	c := b.c
	if c.Outcome == "" {
		return []narrative.Fact{b.fact("case.outcome", b.Say("cases.state.open"))}
	}
	all := []narrative.Fact{b.fact("case.outcome", b.label("outcome", c.Outcome)), b.fact("case.reason", c.Reason), b.fact("case.entry.resolved", b.time(c.ResolvedAt))}
	if c.FollowUp != "" {
		paid := b.Say("casefile.follow_up", "money", money(c.FollowUpMoney), "no", c.FollowUp)
		if c.State == "unsettled" && !c.RestOwed {
			paid += " · " + b.Say("case.entry.follow_up_returned")
		}
		all = append(all, b.fact("case.follow_up", paid))
	}
	if !b.ForCustomer {
		all = append(all, b.fact("casefile.resolved_by", b.actor(c.ResolvedBy)), b.fact("record.recovered", money(c.Recovered)), b.fact("case.note", c.Note))
	}
	return nonEmpty(all...)
}

func (b builder) history() (all []entry) {
	for _, e := range b.c.History {
		if e.Internal && b.ForCustomer {
			continue
		}
		one := entry{What: b.Say("case.entry." + e.Type), Money: money(e.Money), Text: e.Text, At: b.time(&e.At), By: b.actor(e.By), Internal: e.Internal && e.Text != ""}
		if e.Side != "" && b.namesSide(&e) {
			one.Side = b.label("dispute_side", e.Side)
		}
		if b.ForCustomer && e.Side != domain.SideCustomer {
			one.Money = ""
		}
		all = append(all, one)
	}
	return all
}

// namesSide is false in the customer's copy where "the platform" may be the shop's owner, as its administrator.
func (b builder) namesSide(e *types.DisputeEntry) bool {
	return !b.ForCustomer || e.Side != domain.SidePlatform
}

func (b builder) files() (all []file, err error) {
	room := int64(maxPictureBytes)
	for _, a := range b.c.Files.Attachments {
		if a.Dispute != "" && a.Dispute != b.c.Dispute.Dispute || b.ForCustomer && !a.CustomerVisible {
			continue
		}
		name := b.Say("attachment.kind." + a.Kind)
		if a.Kind == domain.AttachmentUpload {
			name = cmp.Or(a.Name, name)
		}
		if a.Kind == domain.AttachmentReceipt {
			name = b.receipt()
		}
		one := file{Name: name, SHA256: a.SHA256, At: b.time(&a.AttachedAt), By: b.actor(a.AttachedBy), Erased: a.Erased}
		if a.Readable && strings.HasPrefix(a.MediaType, "image/") && a.Bytes <= room {
			if one.Picture, err = b.picture(&a); err != nil {
				return nil, err
			}
			room -= a.Bytes
		}
		all = append(all, one)
	}
	return all, nil
}

func (b builder) receipt() string {
	if replay.Conclude(b.c.Story).Simulated {
		return b.Say("attachment.kind.simulated_receipt")
	}
	return b.Say("attachment.kind.receipt")
}

func (b builder) picture(a *types.Attachment) (template.URL, error) {
	content, err := b.c.Read(a.SHA256)
	if content == nil {
		return "", err
	}
	// The media type was detected from the content, and is one of the raster formats that uploads may have.
	return template.URL("data:" + a.MediaType + ";base64," + base64.StdEncoding.EncodeToString(content)), err
}

func (b builder) status(s types.ReceiptStatus) string {
	if s.Status == "" || s.Reason != "" {
		return s.Why
	}
	return b.Say("attachment.status." + s.Status)
}

// actor names a role and account; "" in the customer's copy.
func (b builder) actor(who string) string {
	if b.ForCustomer {
		return ""
	}
	a := domain.ParseActor(who)
	if a.OnSeenLink() {
		return b.Say("actor.customer.seen")
	}
	if slices.Contains(b.c.Story.FormerOwners, who) {
		a.Role = explain.FormerOwner
	}
	if a.ID == "" {
		return b.label("role", string(a.Role))
	}
	return b.label("role", string(a.Role)) + " " + a.ID
}

func (b builder) fact(name, value string) narrative.Fact {
	return narrative.Fact{Name: b.Say(name), Value: value}
}

func (b builder) label(kind explain.Kind, code string) string {
	return explain.Label(b.Lang, kind, code)
}

func (b builder) time(t *time.Time) string {
	if t == nil || t.IsZero() {
		return ""
	}
	return t.In(b.Zone).Format("2006-01-02 15:04:05 -07:00")
}

func money(m *types.Money) string {
	if m == nil {
		return ""
	}
	return m.Currency + " " + m.Amount
}

func nonEmpty(all ...narrative.Fact) []narrative.Fact {
	return slices.DeleteFunc(all, func(f narrative.Fact) bool { return f.Value == "" })
}
