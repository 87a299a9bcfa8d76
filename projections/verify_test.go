package projections_test

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

func TestViewsShareOneReplayAndKeepTheirVerdicts(t *testing.T) {
	db, tamper := tampered(t)
	log := projtest.NewLog()
	views := []*projections.View{toyView("good", 1), toyView("changed", 1), toyView("fine", 1), toyView("unbuilt", 1)}
	credit(t, log, "a", 1, 2, 3)
	tail := credit(t, log, "b", 4)
	r, stop := projtest.Start(t, log, db, views[:3], projections.RunnerOptions{})
	if err := r.WaitFor(wait(t), tail); err != nil {
		t.Fatal(err)
	}
	stop()
	tamper("UPDATE changed_sums_g1 SET total = total + 1 WHERE merchant = 'a'")

	counted := &countedLog{Store: log}
	verdicts, errs := projections.VerifyTogether(t.Context(), counted, db, views)
	for i, wantGood := range []bool{true, false, true} {
		if v := verdicts[i]; errs[i] != nil || v.Good() != wantGood || v.Rows != 2 || v.Position != tail {
			t.Errorf("%s: %+v, %v", views[i].Name, v, errs[i])
		}
	}
	if v := verdicts[1]; len(v.Replay) != 1 || len(v.Evaluator) != 1 {
		t.Errorf("the changed view: %+v", v)
	}
	if !errors.Is(errs[3], projections.ErrNoView) {
		t.Errorf("the unbuilt view: %v", errs[3])
	}
	if replayed := counted.read.Load(); replayed < int64(log.Len()) || replayed >= 2*int64(log.Len()) {
		t.Errorf("replayed %d events of %d", replayed, log.Len())
	}
}
