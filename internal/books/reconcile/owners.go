package reconcile

import (
	"maps"
	"slices"
)

// owners says whose money each account holds. An account is named by its first rail.
type owners struct {
	of map[string][]string // by account, sorted
	// pool has the same name for merchants that share accounts, directly or through others. Money is
	// never matched across pools.
	pool map[string]string
}

// accountName is accountOf, which may read the settings, with a memory.
func (m *matcher) accountName(rail string) string {
	if m.accounts == nil {
		m.accounts = map[string]string{}
	}
	if _, known := m.accounts[rail]; !known {
		m.accounts[rail] = m.accountOf(rail)
	}
	return m.accounts[rail]
}

// findOwners gives an account to the merchants that have paid from it, or are set up to.
func (m *matcher) findOwners(s *sides) {
	users, isDefault, isOwn := map[string][]string{}, map[string]bool{}, map[string]bool{}
	hasOwnRail, hasPaid, all := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for rail, merchants := range m.Merchants {
		name := m.accountName(rail)
		isDefault[name] = isDefault[name] || len(merchants) == 0
		for _, merchant := range merchants {
			users[name], isOwn[name], hasOwnRail[merchant] = append(users[name], merchant), true, true
		}
	}
	for use := range s.uses {
		all[use.merchant] = true
		if use.rail != "" {
			name := m.accountName(use.rail)
			users[name], hasPaid[use.merchant] = append(users[name], use.merchant), true
		}
	}
	m.owners = owners{of: map[string][]string{}, pool: map[string]string{}}
	for key := range s.accounts {
		merchants := slices.Clone(users[key.rail])
		for merchant := range all {
			unplaced := !isOwn[key.rail] && !hasPaid[merchant]
			mayUse := isDefault[key.rail] || unplaced
			if mayUse && !hasOwnRail[merchant] {
				merchants = append(merchants, merchant)
			}
		}
		if len(merchants) == 0 {
			merchants = slices.Collect(maps.Keys(all))
		}
		m.owners.add(key.rail, merchants)
	}
}

func (o owners) add(account string, merchants []string) {
	slices.Sort(merchants)
	o.of[account] = slices.Compact(merchants)
	for _, merchant := range o.of[account] {
		if a, b := o.poolOf(merchants[0]), o.poolOf(merchant); a != b {
			o.pool[max(a, b)] = min(a, b)
		}
	}
}

func (o owners) poolOf(merchant string) string {
	for o.pool[merchant] != "" {
		merchant = o.pool[merchant]
	}
	return merchant
}

// merchants are those whose money an item may be; none if it may be anybody's.
func (o owners) merchants(it *openItem) []string {
	if it.merchant != "" {
		return []string{it.merchant}
	}
	return o.of[it.account.rail]
}

// sole is the only merchant whose money an item can be, or "".
func (o owners) sole(it *openItem) string {
	if merchants := o.merchants(it); len(merchants) == 1 {
		return merchants[0]
	}
	return ""
}

func (o owners) mayOwn(merchant string, it *openItem) bool {
	merchants := o.merchants(it)
	return len(merchants) == 0 || slices.Contains(merchants, merchant)
}

func (o owners) poolOfItem(it *openItem) string {
	if merchants := o.merchants(it); len(merchants) > 0 {
		return o.poolOf(merchants[0])
	}
	return ""
}

// crosses reports whether pairing items would hide money that is in another shop's account.
func (o owners) crosses(items []*openItem) bool {
	sums := map[string]int64{}
	for _, it := range items {
		pool := o.poolOfItem(it)
		if pool == "" { // the opening balance of all wallets
			return false
		}
		sums[pool] += it.minor
	}
	return slices.ContainsFunc(slices.Collect(maps.Values(sums)), func(sum int64) bool { return sum != 0 })
}

// poolAmount is what a row has in common with the entries that it may be. minor has the row's sign.
type poolAmount struct {
	pool  string
	minor int64
}

func (o owners) amountOfRow(it *openItem) poolAmount { return poolAmount{o.poolOfItem(it), it.minor} }

func (o owners) amountOfEntry(it *openItem) poolAmount {
	return poolAmount{o.poolOfItem(it), -it.minor}
}

// shortAtOpening reports whether one of several shops' accounts began with less than its wallet, and whether some
// wallet with money has no statements. The sum of all opening balances would hide both.
func (m *matcher) shortAtOpening(s *sides) (short, unstated bool) {
	spare, stated := map[string]int64{}, map[string]bool{}
	for _, merchants := range m.owners.of {
		for _, merchant := range merchants {
			stated[m.owners.poolOf(merchant)] = true
		}
	}
	for _, it := range filter(m.items, func(it *openItem) bool { return it.kind == openingBalance }) {
		spare[m.owners.poolOfItem(it)] += it.minor
	}
	for merchant, minor := range s.openingOf {
		spare[m.owners.poolOf(merchant)] -= minor
	}
	for pool, minor := range spare {
		if minor < 0 {
			short, unstated = short || stated[pool], unstated || !stated[pool]
		}
	}
	return short && len(stated) > 1, unstated
}
