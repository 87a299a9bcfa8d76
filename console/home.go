package console

import (
	"cmp"
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// homePage shows today's figures, a trend and what needs attention. An agent sees their own
// payouts, and a user who is bound to no merchant sees all merchants unless the address names one.
var homePage = page{
	name: "home", path: "/home", menu: true, needs: []string{"get-caller"},
	get: showHome,
}

const trendDays = 30

type homeView struct {
	Allowed    bool
	SetUp      bool     // the checklist has required steps left
	Sample     bool     // the history is the demo's
	Scopes     []choice // all merchants, and the selected one
	Today      string
	Own        bool // the figures are those of the agent's own payouts
	Currencies []dayFigures
	Available  *types.Money // of one merchant's wallet
	Quota      *used        // of an agent, today
	Pay        bool
	Stopped    string // why the merchant cannot pay
	Service    bool   // the person may open the Service page

	Attention []attentionRow
	AllTasks  string // address of the full list
	Waiting   int    // its length
}

// dayFigures are today's figures and the trend in one currency.
type dayFigures struct {
	Paid, Open types.Tally // booked today; reserved now, whenever it was requested
	Refused    int64
	Period     types.Sum // paid in the trend's days
	Trend      *chart
}

// attentionRow is the tasks of one kind.
type attentionRow struct {
	What, Href, Tone string
	Money            *types.Money // of a single task
	Count            int
	More             bool // Count is a lower bound
}

func showHome(v *visit) (any, error) {
	view := &homeView{Allowed: v.can("get-statistics"), Pay: v.open(&payPage), SetUp: v.setupUnfinished()}
	if !view.Allowed {
		return view, nil
	}
	scope, unbound := v.merchant, v.caller.Merchant == ""
	everywhere := unbound && (v.merchant.ID() == "" || !v.URL.Query().Has("merchant"))
	if unbound && v.merchant.ID() != "" {
		view.Scopes = []choice{
			{v.say("home.all"), v.URL.Path, everywhere},
			{cmp.Or(v.about.Profile.Name, v.merchant.ID()), v.URL.Path + "?merchant=" + url.QueryEscape(v.merchant.ID()), !everywhere},
		}
	}
	var err error
	profile := v.about.Profile
	if everywhere {
		scope = v.api.AllMerchants()
		if profile, err = v.leadingProfile(); err == nil {
			err = view.addQueues(v)
		}
	} else {
		view.Available, view.Sample = &v.about.Available, v.c.o.Demo != nil && v.c.o.Demo.Sample == v.merchant.ID()
		view.addStopped(v)
		err = view.addTasks(v)
	}
	if err == nil {
		err = view.addFigures(v, scope, profile)
	}
	if err != nil {
		return nil, err
	}
	return view, view.addQuota(v)
}

// addStopped replaces the Pay button with a notice while the service is suspended or closed.
func (h *homeView) addStopped(v *visit) {
	switch service := v.about.Service; {
	case service.SuspendedByPlatform:
		h.Stopped = v.say("home.suspended.platform")
	case service.State == "suspended", service.State == "closed":
		h.Stopped = v.say("home." + service.State)
	default:
		return
	}
	h.Pay, h.Service = false, v.open(&servicePage)
}

// leadingProfile gives figures of all merchants their date and first currency: it is that of the
// selected merchant, or else of the first one.
func (v *visit) leadingProfile() (types.MerchantProfile, error) {
	if v.merchant.ID() != "" {
		return v.about.Profile, nil
	}
	list, err := v.api.FindMerchants(v.Context(), client.MerchantFilter{}, client.Page{Limit: 1}, v.fresh())
	if err != nil || len(list.Merchants) == 0 {
		return types.MerchantProfile{}, err
	}
	first, err := v.api.Merchant(list.Merchants[0].Merchant).Get(v.Context())
	return first.Profile, err
}

func (h *homeView) addFigures(v *visit, scope client.Merchant, profile types.MerchantProfile) error {
	zone, err := time.LoadLocation(profile.Zone)
	if err != nil {
		return err
	}
	year, month, day := v.c.now().In(zone).Date()
	today := time.Date(year, month, day, 0, 0, 0, 0, time.UTC)
	first := today.AddDate(0, 0, 1-trendDays)
	h.Today, h.Own = today.Format(time.DateOnly), v.caller.Role == string(domain.RoleAgent)
	agent := ""
	if h.Own {
		agent = v.caller.Subject
	}
	days, err := scope.Statistics(v.Context(), client.StatisticsFilter{By: "day", From: first.Format(time.DateOnly), To: h.Today, Agent: agent}, v.fresh())
	if err != nil {
		return err
	}
	open, err := scope.PayoutsPage(v.Context(), client.PayoutFilter{Statuses: openStates(), Agent: agent, Totals: true}, client.Page{Limit: 1}, v.fresh())
	if err != nil {
		return err
	}
	reserved := tallies(open.Totals, openStates())
	var currencies []string
	for _, g := range days.Groups {
		if g.Accepted.Count+g.Booked.Paid.Count > 0 { // a refused request may name any currency
			currencies = withThe(g.Accepted.Sum.Currency, currencies...)
		}
	}
	for _, t := range reserved {
		currencies = withThe(t.Sum.Currency, currencies...)
	}
	if currencies == nil {
		currencies = withThe(profile.Currency)
	}
	slices.Sort(currencies)
	for _, currency := range currencies {
		f := h.figuresIn(v, currency, first, days.Groups)
		if i := slices.IndexFunc(reserved, func(t types.Tally) bool { return t.Sum.Currency == currency }); i >= 0 {
			f.Open = reserved[i]
		} else if open.Totals.Truncated {
			f.Open = types.Tally{Count: -1}
		}
		h.Currencies = append(h.Currencies, f)
	}
	return nil
}

func (h *homeView) figuresIn(v *visit, currency string, first time.Time, days []types.StatisticsGroup) dayFigures {
	nothing := types.Tally{Sum: sumIn(0, currency)}
	f, paid := dayFigures{Paid: nothing, Open: nothing}, map[string]int64{}
	var total int64
	for _, g := range days {
		if g.Booked.Paid.Sum.Currency != currency {
			continue
		}
		paid[g.Group] = minorOf(g.Booked.Paid.Sum)
		total += paid[g.Group]
		if g.Group == h.Today {
			f.Paid, f.Refused = g.Booked.Paid, g.Refused.Count
		}
	}
	f.Period = sumIn(total, currency)
	f.Trend = v.dayChart(first, trendDays, currency, paid, func(i int, day time.Time) string {
		if (trendDays-1-i)%7 != 1 { // weekly, and clear of the right edge
			return ""
		}
		return day.Format("01-02")
	})
	return f
}

// addTasks lists one merchant's tasks by kind, so that many of one kind hide no other. A single
// task links to where it is handled.
func (h *homeView) addTasks(v *visit) error {
	tasks, err := v.whatWaits()
	h.AllTasks, h.Waiting = Root+todoPage.path, tasks.Total
	for _, t := range tasks.Tasks {
		task := v.taskRow(t)
		if i := slices.IndexFunc(h.Attention, func(r attentionRow) bool { return r.What == task.What }); i >= 0 {
			row := &h.Attention[i]
			row.Href, row.Money, row.Count, row.More = h.AllTasks, nil, row.Count+1, tasks.Total > len(tasks.Tasks)
			continue
		}
		if task.Href == "" || task.Close != "" {
			task.Href = h.AllTasks
		}
		h.Attention = append(h.Attention, attentionRow{What: task.What, Href: task.Href, Tone: task.Tone, Money: t.Money, Count: 1})
	}
	return err
}

func (h *homeView) addQuota(v *visit) error {
	if !h.Own {
		return nil
	}
	quota, err := v.merchant.Quota(v.Context(), v.caller.Subject, v.fresh())
	if client.IsNotFound(err) {
		return nil
	}
	today := (&agentRow{Quota: &quota}).Today()
	h.Quota = &today
	return err
}

// queueCounted is how far a queue is counted; a longer one is shown as "50+".
const queueCounted = 50

// addQueues counts what waits across all merchants.
func (h *homeView) addQueues(v *visit) error {
	if !v.open(&queuesPage) {
		return nil
	}
	for _, kind := range queueKinds {
		found, err := v.api.Queue(v.Context(), kind, client.Page{Limit: queueCounted}, v.fresh())
		if err != nil {
			return err
		}
		task := v.taskRow(types.Task{Kind: kind})
		row := attentionRow{What: task.What, Href: Root + queuesPage.path + "?kind=" + kind, Tone: task.Tone, Count: len(found.Tasks), More: found.Next != ""}
		if kind == "dispute" {
			row.Href = Root + casesPath
		}
		if kind == "break" {
			unassigned, err := v.unassignedBreaks()
			if err != nil {
				return err
			}
			row.Count += len(unassigned)
		}
		if row.Count > 0 {
			h.Attention = append(h.Attention, row)
		}
	}
	return nil
}
