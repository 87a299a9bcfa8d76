package domain

import "slices"

// Actions of a decision in the bank reconciliation.
const (
	ReconcilePair     = "pair"     // the items are the same money
	ReconcileExplain  = "explain"  // the items will never have another side, as with sales
	ReconcileWithdraw = "withdraw" // the statement files do not count
	ReconcileUndo     = "undo"     // earlier pairings or explanations no longer apply
)

// MaxDecidedItems lets a decision fit one event.
const MaxDecidedItems = 2_000

const maxDecidedIDBytes = 24

// DecideReconciliation records a person's decision in the bank reconciliation. It moves no money.
// Statement files are outside the log, so the API checks the items against them. Before a withdrawal or an
// undo, the API issues the WithdrawStatement or ReverseAdjustment commands that it implies.
type DecideReconciliation struct {
	Action string   `json:"action"`        // pair, explain, withdraw or undo
	Items  []string `json:"items"`         // IDs of items; for withdraw, of files; for undo, of decisions
	Why    string   `json:"why,omitempty"` // required to explain or withdraw
	// Rows identify the same items by account, day and amount, in case a newer file words them
	// differently. The API adds them; an item that is no statement row has an empty one.
	Rows []string `json:"rows,omitempty"`
}

// ReconciliationDecided is the result of DecideReconciliation.
type ReconciliationDecided DecideReconciliation

func (DecideReconciliation) spec() spec {
	return spec{name: "DecideReconciliation", kind: ordinary, stream: toReconciliation}
}

func (c DecideReconciliation) stable() Command { c.Rows = nil; return c }

func (c DecideReconciliation) decide(_ *Merchant, meta Meta) ([]Event, error) {
	switch {
	case !slices.Contains([]string{ReconcilePair, ReconcileExplain, ReconcileWithdraw, ReconcileUndo}, c.Action):
		return nil, &Invalid{"action", "must be pair, explain, withdraw or undo"}
	case len(c.Items) == 0 || len(c.Items) > MaxDecidedItems:
		return nil, &Invalid{"items", "must have between 1 and " + itoa(MaxDecidedItems) + " entries"}
	case c.Rows != nil && len(c.Rows) != len(c.Items):
		return nil, &Invalid{"rows", "must have one entry for each item"}
	case c.Why == "" && (c.Action == ReconcileExplain || c.Action == ReconcileWithdraw):
		return nil, &Invalid{"why", "must not be empty"}
	}
	for _, id := range c.Items {
		if err := checkID("items", id, maxDecidedIDBytes); err != nil {
			return nil, err
		}
	}
	for _, id := range c.Rows {
		if err := checkOptionalID("rows", id, maxDecidedIDBytes); err != nil {
			return nil, err
		}
	}
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if role := meta.Actor.Role; role != RolePlatform && role != RoleFinance {
		return refuse(c, "", Failure{Rule: RuleRoleForbidden, Name: meta.Actor.String()}), nil
	}
	return []Event{ReconciliationDecided(c)}, nil
}

func (ReconciliationDecided) spec() eventSpec { return eventSpec{"ReconciliationDecided", 1, "", none} }

func (ReconciliationDecided) apply(*Merchant, Meta) {}
