package console

import (
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// homeHandler shows today's figures, a trend and what needs attention. An agent sees their own
// payouts, and a user who is bound to no merchant sees all merchants unless the URL names one.
var homeHandler = handler{of: &homePage, get: showHome}

const trendDays = 30

type homeView struct {
	Allowed    bool
	SetUp      bool // the checklist has required steps left
	Sample     bool // the history is the demo's
	Today      string
	Own        bool // the figures are those of the agent's own payouts
	Currencies []dayFigures
	Available  *types.Money // of one merchant's wallet
	Quota      *used        // of an agent, today
	Latest     *choice      // see latestMonth
	Past       *dayFigures  // see addPast
	Pay        bool
	Stopped    string // why the merchant cannot pay
	Service    bool   // the person may open the Service page

	Shops  []shopBalance // the owner's further ones
	Unread []string      // see unreadShopNotices

	Attention []attentionRow
	Lists     []choice // of everything that waits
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

func showHome(v *visit) (any, error) {
	view := &homeView{Allowed: v.can("get-statistics"), Pay: v.open(&payPage), SetUp: v.setupUnfinished()}
	if !view.Allowed {
		return view, nil
	}
	view.Attention = conditionsOnHome(v)
	scope, everywhere := v.merchant, v.merchant.ID() == ""
	var err error
	profile := v.about.Profile
	lists := []string{"todo", "cases"}
	if everywhere {
		lists[0] = "queues"
		scope = v.api.AllMerchants()
		if profile, err = v.leadingProfile(); err == nil {
			err = view.addTasksOfAll(v)
		}
	} else {
		view.Available, view.Sample = &v.about.Available, isSampleShop(v)
		view.addStopped(v)
		err = view.addTasks(v)
		if err == nil {
			err = view.addOtherShops(v)
		}
	}
	for _, p := range v.openPages(lists...) {
		list := choice{Name: v.say(p.name + ".title"), Href: Root + p.path}
		if p.name == "queues" && v.runsOwnShops() {
			list = choice{Name: v.say("todo.title"), Href: v.todoOfAll()}
		}
		view.Lists = append(view.Lists, list)
	}
	if err == nil {
		err = view.addFigures(v, scope, profile)
	}
	if err == nil && !everywhere && v.open(&reportPage) {
		view.Latest, err = latestMonth(v, v.c.now().In(v.zone).Format("2006-01"))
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
func (h *homeView) addStopped(v *visit) {
	h.Stopped = whyStopped(v)
	if h.Stopped != "" {
		h.Pay, h.Service = false, v.open(&servicePage)
	}
}

func whyStopped(v *visit) string {
	switch service := v.about.Service; {
	case service.SuspendedByPlatform:
		return v.say("home.suspended.platform")
	case service.State == "suspended", service.State == "closed":
		return v.say("home." + service.State)
	}
	return ""
}

// leadingProfile gives the trend of all merchants its dates and first currency.
func (v *visit) leadingProfile() (types.MerchantProfile, error) {
	if len(v.shops) == 0 {
		return types.MerchantProfile{}, nil
	}
	first, err := v.api.Merchant(v.shops[0].Merchant).Get(v.Context())
	return first.Profile, err
}

func (h *homeView) addFigures(v *visit, scope client.Merchant, profile types.MerchantProfile) error {
	zone, err := time.LoadLocation(profile.Zone)
	if err != nil {
		return err
	}
	now, agent := v.c.now(), ""
	if h.Own = v.caller.Role == string(domain.RoleAgent); h.Own {
		agent = v.caller.Subject
	}
	today, err := scope.Statistics(v.Context(), client.StatisticsFilter{By: "day", Since: now, Agent: agent})
	if err != nil {
		return err
	}
	last := now.In(zone).Format(time.DateOnly)
	if v.merchant.ID() != "" { // several merchants have no common date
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
	open, err := scope.PayoutsPage(v.Context(), client.PayoutFilter{Statuses: openStates(), Agent: agent, Totals: true}, client.Page{Limit: 1})
	if err != nil {
		return err
	}
	reserved := tallies(open.Totals, openStates())
	var currencies []string
	for _, g := range days.Groups {
		if g.Accepted.Count > 0 || asBooked(sumGroups(g).bookedSum) { // a refused request may name any currency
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
		f := h.figuresIn(v, currency, first, trendDays, days.Groups, today.Groups)
		h.linkFigures(v, &f, period{first, end.AddDate(0, 0, 1)}, agent)
		if i := slices.IndexFunc(reserved, func(t types.Tally) bool { return t.Sum.Currency == currency }); i >= 0 {
			f.Open = reserved[i]
		} else if open.Totals.Truncated {
			f.Open = types.Tally{Count: -1}
		}
		h.Currencies = append(h.Currencies, f)
	}
	return nil
}

func (h *homeView) figuresIn(v *visit, currency string, first time.Time, count int, days, today []types.StatisticsGroup) dayFigures {
	var period, day bookedSum
	var refused int64
	paid := map[string]int64{}
	for _, g := range days {
		if g.Booked.Net.Currency == currency {
			paid[g.Group] = minorOf(g.Booked.Net)
			period.add(g.Booked)
		}
	}
	for _, g := range today {
		if g.Booked.Net.Currency == currency {
			day.add(g.Booked)
			refused += g.Refused.Count
		}
	}
	f := dayFigures{
		Currency: currency, Net: headline{Value: shownIn(day.net, currency), Parts: day.parts(v, currency)}, Payouts: day.payouts,
		Open: types.Tally{Sum: sumIn(0, currency)}, Refused: headline{Value: showCount(refused)}, Period: headline{Value: shownIn(period.net, currency)},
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
func (h *homeView) linkFigures(v *visit, f *dayFigures, trend period, agent string) {
	if !v.open(&recordsPage) {
		return
	}
	list := func(from, to, name, value string) string {
		q := url.Values{"from": {from}, "to": {to}, "currency": {f.Currency}, name: {value}}
		if agent != "" {
			q.Set("agent", agent)
		}
		return Root + recordsPage.path + "?" + q.Encode()
	}
	f.Period.Href = list(trend.From(), trend.To(), "booked", "yes")
	if h.Today != "" {
		f.Net.Href = list(trend.To(), trend.To(), "booked", "yes")
		f.Refused.Href = list(trend.To(), trend.To(), "status", string(domain.Refused))
	}
}

// addTasks lists one merchant's tasks by kind, so that many of one kind hide no other. A single
// task links to where it is handled.
func (h *homeView) addTasks(v *visit) error {
	tasks, err := v.readTasks(withRefusals)
	all := Root + todoPage.path
	if tasks.Unpaid > 0 {
		h.Attention = append(h.Attention, attentionRow{What: v.say("todo.unpaid"), Href: all + "#unpaid", Tone: "bad", Count: tasks.Unpaid})
	}
	for _, t := range tasks.Tasks {
		if t.Unpaid {
			continue
		}
		task := newTaskRow(v, t)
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
	if due := dueMonth(v); due != nil {
		h.Attention = append(h.Attention, attentionRow{What: due.What, Href: due.Href, Tone: due.Tone, Count: 1})
	}
	if err != nil || !v.oneShop() {
		return err
	}
	return h.addUnassignedBreaks(v) // with one shop there is no page of all merchants to show them
}

func (h *homeView) addUnassignedBreaks(v *visit) error {
	if !v.open(&queuesPage) {
		return nil
	}
	unassigned, err := unassignedBreaks(v)
	if len(unassigned) > 0 {
		h.Attention = append(h.Attention, attentionRow{What: v.say("todo.break"), Href: Root + financePage.path, Tone: "bad", Count: len(unassigned)})
	}
	return err
}

func (h *homeView) addQuota(v *visit) error {
	if !h.Own {
		return nil
	}
	quota, err := v.merchant.Quota(v.Context(), v.caller.Subject)
	if client.IsNotFound(err) {
		return nil
	}
	today := (&agentRow{Quota: &quota}).Today()
	h.Quota = &today
	return err
}

// addTasksOfAll shows an owner of every shop the tasks of each. Anybody else gets the platform's queues,
// which lack what only an owner does, such as reviews.
func (h *homeView) addTasksOfAll(v *visit) error {
	if !v.ownsEveryShop() {
		return h.addQueues(v)
	}
	if err := h.addOtherShops(v); err != nil {
		return err
	}
	return h.addUnassignedBreaks(v)
}

// addOtherShops adds the balances and tasks of the further shops that the person can act in.
func (h *homeView) addOtherShops(v *visit) error {
	for _, shop := range v.otherShops() {
		if shop.role != "" {
			continue
		}
		h.Shops = append(h.Shops, shopBalance{shop.merchant.ID(), shop.shopName(), whyStopped(shop.visit), shop.about.Available})
		var own homeView
		if err := own.addTasks(shop.visit); err != nil {
			return err
		}
		for _, row := range own.Attention {
			row.What = shop.shopName() + " · " + row.What
			row.Href = withMerchant(row.Href, shop.merchant.ID())
			h.Attention = append(h.Attention, row)
		}
	}
	h.Unread = unreadShopNotices(v)
	return nil
}

// queueCounted is how far a queue is counted; a longer one is shown as "50+".
const queueCounted = 50

// addQueues counts what waits across all merchants.
func (h *homeView) addQueues(v *visit) error {
	if !v.open(&queuesPage) {
		return nil
	}
	for _, kind := range queueKinds {
		found, err := v.api.Queue(v.Context(), kind, client.Page{Limit: queueCounted})
		if err != nil {
			return err
		}
		task := newTaskRow(v, types.Task{Kind: kind})
		row := attentionRow{What: task.What, Href: Root + queuesPage.path + "?kind=" + kind, Tone: task.Tone, Count: len(found.Tasks), More: found.Next != ""}
		if kind == "dispute" {
			row.Href = Root + casesPath
		}
		if kind == "break" {
			unassigned, err := unassignedBreaks(v)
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
func isSampleShop(v *visit) bool {
	return v.c.o.Demo != nil && v.about.ID != "" && v.c.o.Demo.Sample == v.about.ID
}
