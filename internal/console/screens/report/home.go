package report

import (
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// homeHandler shows today's figures, a trend and what needs attention. An agent sees their own
// payouts, and a user who is bound to no merchant sees all merchants unless the URL names one.
var homeHandler = shell.Handler{Of: &shell.HomePage, Get: showHome}

const trendDays = 30

type homeView struct {
	Allowed    bool
	SetUp      bool // the checklist has required steps left
	Sample     bool // the history is the demo's
	Today      string
	Own        bool // the figures are those of the agent's own payouts
	Currencies []dayFigures
	Available  *types.Money    // of one merchant's wallet
	Quota      *parts.Used     // of an agent, today
	Latest     *display.Choice // see latestMonth
	Past       *dayFigures     // see addPast
	Pay        bool
	Stopped    string // why the merchant cannot pay
	Service    bool   // the person may open the Service page

	Shops  []shopBalance // the owner's further ones
	Unread []string      // see UnreadShopNotices

	Attention []attentionRow
	Lists     []display.Choice // of everything that waits
}

// dayFigures are today's figures and the trend in one currency.
type dayFigures struct {
	Currency string
	Net      headline // booked today
	Payouts  int64
	Open     types.Tally // reserved now, whenever it was requested
	Refused  headline
	Period   headline // net paid in the trend's days
	Trend    *chart
}

// shopBalance says whether a shop can pay.
type shopBalance struct {
	ID, Name, Stopped string
	Available         types.Money
}

// attentionRow is the tasks of one kind.
type attentionRow struct {
	What, Href, Tone string
	Money            *types.Money // of a single task
	Count            int
	More             bool // Count is a lower bound
}

func showHome(v *shell.Visit) (any, error) {
	view := &homeView{Allowed: v.Can("get-statistics"), Pay: v.Open(&shell.PayPage), SetUp: v.SetupUnfinished()}
	if !view.Allowed {
		return view, nil
	}
	view.Attention = conditionsOnHome(v)
	scope, everywhere := v.Merchant, v.Merchant.ID() == ""
	var err error
	profile := v.About.Profile
	lists := []string{"todo", "cases"}
	if everywhere {
		lists[0] = "queues"
		scope = v.API.AllMerchants()
		if profile, err = v.LeadingProfile(); err == nil {
			err = view.addTasksOfAll(v)
		}
	} else {
		view.Available, view.Sample = &v.About.Available, isSampleShop(v)
		view.addStopped(v)
		err = view.addTasks(v)
		if err == nil {
			err = view.addOtherShops(v)
		}
	}
	for _, p := range v.OpenPages(lists...) {
		list := display.Choice{Name: v.Say(p.Name + ".title"), Href: shell.Root + p.Path}
		if p.Name == "queues" && v.RunsOwnShops() {
			list = display.Choice{Name: v.Say("todo.title"), Href: v.TodoOfAll()}
		}
		view.Lists = append(view.Lists, list)
	}
	if err == nil {
		err = view.addFigures(v, scope, profile)
	}
	if err == nil && !everywhere && v.Open(&shell.ReportPage) {
		view.Latest, err = latestMonth(v, v.Console.Now().In(v.Zone).Format("2006-01"))
	}
	if err == nil {
		err = view.addPast(v)
	}
	if err != nil {
		return nil, err
	}
	return view, view.addQuota(v)
}

// addStopped replaces the Pay button with a notice while the service is suspended or closed.
func (h *homeView) addStopped(v *shell.Visit) {
	h.Stopped = whyStopped(v)
	if h.Stopped != "" {
		h.Pay, h.Service = false, v.Open(&shell.ServicePage)
	}
}

func whyStopped(v *shell.Visit) string {
	switch service := v.About.Service; {
	case service.SuspendedByPlatform:
		return v.Say("home.suspended.platform")
	case service.State == "suspended", service.State == "closed":
		return v.Say("home." + service.State)
	}
	return ""
}

func (h *homeView) addFigures(v *shell.Visit, scope client.Merchant, profile types.MerchantProfile) error {
	zone, err := time.LoadLocation(profile.Zone)
	if err != nil {
		return err
	}
	now, agent := v.Console.Now(), ""
	if h.Own = v.Caller.Role == string(domain.RoleAgent); h.Own {
		agent = v.Caller.Subject
	}
	today, err := scope.Statistics(v.Context(), client.StatisticsFilter{By: "day", Since: now, Agent: agent})
	if err != nil {
		return err
	}
	last := now.In(zone).Format(time.DateOnly)
	if v.Merchant.ID() != "" { // several merchants have no common date
		h.Today = last
	}
	for _, g := range today.Groups {
		last = max(last, g.Group)
	}
	end, err := time.Parse(time.DateOnly, last)
	if err != nil {
		return err
	}
	first := end.AddDate(0, 0, 1-trendDays)
	days, err := scope.Statistics(v.Context(), client.StatisticsFilter{By: "day", From: first.Format(time.DateOnly), To: last, Agent: agent})
	if err != nil {
		return err
	}
	open, err := scope.PayoutsPage(v.Context(), client.PayoutFilter{Statuses: parts.OpenStates(), Agent: agent, Totals: true}, client.Page{Limit: 1})
	if err != nil {
		return err
	}
	reserved := parts.Tallies(open.Totals, parts.OpenStates())
	var currencies []string
	for _, g := range days.Groups {
		if g.Accepted.Count > 0 || asBooked(parts.SumGroups(g).BookedSum) { // a refused request may name any currency
			currencies = parts.WithThe(g.Accepted.Sum.Currency, currencies...)
		}
	}
	for _, t := range reserved {
		currencies = parts.WithThe(t.Sum.Currency, currencies...)
	}
	if currencies == nil {
		currencies = parts.WithThe(profile.Currency)
	}
	slices.Sort(currencies)
	for _, currency := range currencies {
		f := h.figuresIn(v, currency, first, trendDays, days.Groups, today.Groups)
		h.linkFigures(v, &f, parts.Period{Start: first, End: end.AddDate(0, 0, 1)}, agent)
		if i := slices.IndexFunc(reserved, func(t types.Tally) bool { return t.Sum.Currency == currency }); i >= 0 {
			f.Open = reserved[i]
		} else if open.Totals.Truncated {
			f.Open = types.Tally{Count: -1}
		}
		h.Currencies = append(h.Currencies, f)
	}
	return nil
}

func (h *homeView) figuresIn(v *shell.Visit, currency string, first time.Time, count int, days, today []types.StatisticsGroup) dayFigures {
	var period, day parts.BookedSum
	var refused int64
	paid := map[string]int64{}
	for _, g := range days {
		if g.Booked.Net.Currency == currency {
			paid[g.Group] = display.MinorOf(g.Booked.Net)
			period.Add(g.Booked)
		}
	}
	for _, g := range today {
		if g.Booked.Net.Currency == currency {
			day.Add(g.Booked)
			refused += g.Refused.Count
		}
	}
	f := dayFigures{
		Currency: currency, Net: headline{Value: display.ShownIn(day.Net, currency), Parts: day.Parts(v, currency)}, Payouts: day.Payouts,
		Open: types.Tally{Sum: display.SumIn(0, currency)}, Refused: headline{Value: parts.ShowCount(refused)}, Period: headline{Value: display.ShownIn(period.Net, currency)},
	}
	if !asBooked(period) {
		return f
	}
	f.Trend = dayChart(v, first, count, currency, paid, func(i int, day time.Time) string {
		if (count-1-i)%7 != 0 { // weekly, ending with the last day
			return ""
		}
		return day.Format("01-02")
	})
	return f
}

// linkFigures lets each figure open the payouts behind it.
func (h *homeView) linkFigures(v *shell.Visit, f *dayFigures, trend parts.Period, agent string) {
	if !v.Open(&shell.RecordsPage) {
		return
	}
	list := func(from, to, name, value string) string {
		q := url.Values{"from": {from}, "to": {to}, "currency": {f.Currency}, name: {value}}
		if agent != "" {
			q.Set("agent", agent)
		}
		return shell.Root + shell.RecordsPage.Path + "?" + q.Encode()
	}
	f.Period.Href = list(trend.From(), trend.To(), "booked", "yes")
	if h.Today != "" {
		f.Net.Href = list(trend.To(), trend.To(), "booked", "yes")
		f.Refused.Href = list(trend.To(), trend.To(), "status", string(domain.Refused))
	}
}

// addTasks lists one merchant's tasks by kind, so that many of one kind hide no other. A single
// task links to where it is handled.
func (h *homeView) addTasks(v *shell.Visit) error {
	tasks, err := v.ReadTasks(shell.WithRefusals)
	all := shell.Root + shell.TodoPage.Path
	if tasks.Unpaid > 0 {
		h.Attention = append(h.Attention, attentionRow{What: v.Say("todo.unpaid"), Href: all + "#unpaid", Tone: "bad", Count: tasks.Unpaid})
	}
	for _, t := range tasks.Tasks {
		if t.Unpaid {
			continue
		}
		task := parts.NewTaskRow(v, t)
		if i := slices.IndexFunc(h.Attention, func(r attentionRow) bool { return r.What == task.What }); i >= 0 {
			row := &h.Attention[i]
			row.Href, row.Money, row.Count, row.More = all, nil, row.Count+1, tasks.Total > len(tasks.Tasks)
			continue
		}
		if task.Href == "" || task.Close {
			task.Href = all
		}
		h.Attention = append(h.Attention, attentionRow{What: task.What, Href: task.Href, Tone: task.Tone, Money: t.Money, Count: 1})
	}
	if due := parts.DueMonth(v); due != nil {
		h.Attention = append(h.Attention, attentionRow{What: due.What, Href: due.Href, Tone: due.Tone, Count: 1})
	}
	if err != nil || !v.OneShop() {
		return err
	}
	return h.addUnassignedBreaks(v) // with one shop there is no page of all merchants to show them
}

func (h *homeView) addUnassignedBreaks(v *shell.Visit) error {
	if !v.Open(&shell.QueuesPage) {
		return nil
	}
	unassigned, err := parts.UnassignedBreaks(v)
	if len(unassigned) > 0 {
		h.Attention = append(h.Attention, attentionRow{What: v.Say("todo.break"), Href: shell.Root + shell.FinancePage.Path, Tone: "bad", Count: len(unassigned)})
	}
	return err
}

func (h *homeView) addQuota(v *shell.Visit) error {
	if !h.Own {
		return nil
	}
	quota, err := v.Merchant.Quota(v.Context(), v.Caller.Subject)
	if client.IsNotFound(err) {
		return nil
	}
	today := (&parts.AgentRow{Quota: &quota}).Today()
	h.Quota = &today
	return err
}

// addTasksOfAll shows an owner of every shop the tasks of each. Anybody else gets the platform's queues,
// which lack what only an owner does, such as reviews.
func (h *homeView) addTasksOfAll(v *shell.Visit) error {
	if !v.OwnsEveryShop() {
		return h.addQueues(v)
	}
	if err := h.addOtherShops(v); err != nil {
		return err
	}
	return h.addUnassignedBreaks(v)
}

// addOtherShops adds the balances and tasks of the further shops that the person can act in.
func (h *homeView) addOtherShops(v *shell.Visit) error {
	for _, shop := range v.OtherShops() {
		if shop.Role != "" {
			continue
		}
		h.Shops = append(h.Shops, shopBalance{shop.Merchant.ID(), shop.ShopName(), whyStopped(shop.Visit), shop.About.Available})
		var own homeView
		if err := own.addTasks(shop.Visit); err != nil {
			return err
		}
		for _, row := range own.Attention {
			row.What = shop.ShopName() + " · " + row.What
			row.Href = shell.WithMerchant(row.Href, shop.Merchant.ID())
			h.Attention = append(h.Attention, row)
		}
	}
	h.Unread = parts.UnreadShopNotices(v)
	return nil
}

// queueCounted is how far a queue is counted; a longer one is shown as "50+".
const queueCounted = 50

// addQueues counts what waits across all merchants.
func (h *homeView) addQueues(v *shell.Visit) error {
	if !v.Open(&shell.QueuesPage) {
		return nil
	}
	for _, kind := range parts.QueueKinds {
		found, err := v.API.Queue(v.Context(), kind, client.Page{Limit: queueCounted})
		if err != nil {
			return err
		}
		task := parts.NewTaskRow(v, types.Task{Kind: kind})
		row := attentionRow{What: task.What, Href: shell.Root + shell.QueuesPage.Path + "?kind=" + kind, Tone: task.Tone, Count: len(found.Tasks), More: found.Next != ""}
		if kind == "dispute" {
			row.Href = shell.Root + shell.CasesPath
		}
		if kind == "break" {
			unassigned, err := parts.UnassignedBreaks(v)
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

// isSampleShop reports whether the merchant is the demo's.
func isSampleShop(v *shell.Visit) bool {
	return v.Console.Options.Demo != nil && v.About.ID != "" && v.Console.Options.Demo.Sample == v.About.ID
}
