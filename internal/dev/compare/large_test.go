package compare

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// copyLarge replaces the side's ledger with a copy of the large one, which the release has filled.
func (s *side) copyLarge(ctx context.Context) error {
	ledger, err := s.filled()
	if err != nil {
		return fmt.Errorf("fill the large ledger: %w", err)
	}
	if err := os.RemoveAll(s.home()); err != nil {
		return err
	}
	if out, err := exec.CommandContext(ctx, "cp", "-Rp", ledger, s.home()).CombinedOutput(); err != nil {
		return fmt.Errorf("copy the large ledger: %w\n%s", err, out)
	}
	return nil
}

// large measures the maintenance that reads a whole log.
func (s *side) large(ctx context.Context) ([]figure, error) {
	if err := s.copyLarge(ctx); err != nil {
		return nil, err
	}
	upgrade, err := s.upgrade(ctx)
	if err != nil {
		return nil, err
	}
	rebuild, err := s.timed(ctx, "projections", "rebuild")
	if err != nil {
		return nil, err
	}
	fsck, err := s.timed(ctx, "fsck")
	if err != nil {
		return nil, err
	}
	return append(append(upgrade.costs("large_upgrade"), rebuild.costs("large_rebuild")...), fsck.costs("large_fsck")...), nil
}

// upgrade runs the service until it has rebuilt outdated views. One view stays current, as in most upgrades.
func (s *side) upgrade(ctx context.Context) (finished, error) {
	views, err := lite.OpenDB(filepath.Join(s.home(), "views.db"), lite.ReadWrite)
	if err != nil {
		return finished{}, err
	}
	_, err = views.ExecContext(ctx, `UPDATE projection_generations SET version = 0 WHERE view_name <> 'quota'`)
	if err := errors.Join(err, views.Close()); err != nil {
		return finished{}, fmt.Errorf("outdate the views: %w", err)
	}
	s.meet()
	service := &bench.Service{Home: s.home()}
	if err := service.Start(ctx, s.binary); err != nil {
		return finished{}, errors.Join(err, service.Stop())
	}
	err = errors.Join(service.CatchUp(ctx), service.Stop())
	return finished{process: service.Process()}, err
}

func (s *side) demo(ctx context.Context) ([]figure, error) {
	if err := os.RemoveAll(s.home()); err != nil {
		return nil, err
	}
	done, err := s.timed(ctx, "demo")
	if err != nil {
		return nil, err
	}
	return done.costs("demo"), nil
}

func (f finished) costs(name string) []figure {
	return []figure{{name + "_cpu", f.cpuSeconds(), "CPU s"}, {name + "_peak_memory", peakMiB(f.process), "MiB"}}
}
