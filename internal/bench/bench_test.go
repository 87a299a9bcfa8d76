package bench

import (
	"errors"
	"os"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestStepsCoverEveryLatency(t *testing.T) {
	last := -1
	for d := time.Duration(0); d < 1<<20; d++ {
		i := step(d)
		if i != last && i != last+1 {
			t.Fatalf("%d is in step %d, the one before in %d", d, i, last)
		}
		if d >= below(i) || i > 0 && d < below(i-1) {
			t.Fatalf("%d is in step %d, which is [%d, %d)", d, i, below(i-1), below(i))
		}
		last = i
	}
	if i := step(1<<63 - 1); i >= steps {
		t.Errorf("the longest duration is in step %d of %d", i, steps)
	}
}

func TestQuantiles(t *testing.T) {
	var a, b Latencies
	if a.Quantile(0.5) != 0 {
		t.Errorf("without calls the median is %s", a.Quantile(0.5))
	}
	for i := range 1000 {
		if i%2 == 0 {
			a.add(time.Duration(i+1) * time.Microsecond)
		} else {
			b.add(time.Duration(i+1) * time.Microsecond)
		}
	}
	a.merge(&b)
	for _, x := range []struct {
		q    float64
		want time.Duration
	}{{0, time.Microsecond}, {0.5, 500 * time.Microsecond}, {0.99, 990 * time.Microsecond}, {1, 1000 * time.Microsecond}} {
		if got := a.Quantile(x.q); got < x.want || got > x.want+x.want/7 {
			t.Errorf("quantile %v is %s, want %s or an eighth more", x.q, got, x.want)
		}
	}
	if a.Max() != time.Millisecond {
		t.Errorf("the longest is %s", a.Max())
	}
}

func TestRun(t *testing.T) {
	var calls atomic.Int64
	r, err := Run(3, 10*time.Millisecond, func(caller, call int) error {
		if caller < 0 || caller > 2 {
			return errors.New("no such caller")
		}
		calls.Add(1)
		time.Sleep(time.Millisecond)
		return nil
	})
	if err != nil || r.Acks != calls.Load() || r.Acks < 3 {
		t.Errorf("%d calls, %d counted, %v", calls.Load(), r.Acks, err)
	}
	if r.Elapsed < 10*time.Millisecond || r.Latencies.Quantile(0) < time.Millisecond {
		t.Errorf("took %s, the shortest call %s", r.Elapsed, r.Latencies.Quantile(0))
	}
	bad := errors.New("bad")
	if _, err := Run(2, time.Hour, func(caller, call int) error {
		if caller == 1 && call == 5 {
			return bad
		}
		return nil
	}); !errors.Is(err, bad) {
		t.Errorf("error %v, want the caller's", err)
	}
	if _, err := Run(0, time.Second, nil); err == nil {
		t.Error("a run without callers was a run")
	}
}

// The ceilings work and clean up. How fast they are is not for a test.
func TestCeilings(t *testing.T) {
	dir := t.TempDir()
	disk, err := OpenDisk(dir)
	if err != nil {
		t.Fatal(err)
	}
	for name, run := range map[string]func() (Result, error){
		"single": func() (Result, error) { return disk.Single(300, 20*time.Millisecond) },
		"group":  func() (Result, error) { return disk.GroupCommit(16, 300, 20*time.Millisecond) },
	} {
		r, err := run()
		if err != nil || r.Acks == 0 || r.PerSecond() <= 0 {
			t.Errorf("%s: %+v, %v", name, r.Acks, err)
		}
	}
	if _, err := disk.GroupCommit(4, MaxRecord+1, time.Second); err == nil {
		t.Error("a record without bounds was taken")
	}
	disk.Close()
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left in the directory: %v, %v", left, err)
	}
	if _, err := OpenDisk(dir + "/missing/\x00"); err == nil {
		t.Error("a directory that can't be was written to")
	}
}

func TestPaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const callers, rate, d = 4, 200.0, 100 * time.Millisecond
		var calls atomic.Int64
		r, err := Paced(callers, rate, d, func(int, int) error {
			calls.Add(1)
			return nil
		})
		// Each caller may begin one call more than its share.
		if most := int64(rate*r.Elapsed.Seconds()) + 2*callers; err != nil || r.Acks != calls.Load() || r.Acks < 1 || r.Acks > most {
			t.Errorf("%d calls, %d counted, at most %d wanted; %v", calls.Load(), r.Acks, most, err)
		}
		// A call that had to wait for the caller's last one counts from when it was due.
		r, err = Paced(1, 1000, 50*time.Millisecond, func(_, call int) error {
			if call == 0 {
				time.Sleep(30 * time.Millisecond)
			}
			return nil
		})
		if late := r.Latencies.Quantile(0.5); err != nil || r.Acks > 3 && late < time.Millisecond {
			t.Errorf("half of the %d calls behind a pause took less than %s; %v", r.Acks, late, err)
		}
		if _, err := Paced(1, 0, d, nil); err == nil {
			t.Error("no rate was a rate")
		}
	})
}
