package export

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"

	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// ErrNotBefore says that an export does not go on where another one ended: together
// they would not be the whole.
var ErrNotBefore = errors.New("cannot continue from this manifest")

// ReadManifest reads the manifest beside a file. Its Filter is what JSON made of it.
func ReadManifest(path string) (Manifest, error) {
	var m Manifest
	b, err := namedfile.Read(path, namedfile.Small)
	if err != nil {
		return m, err
	}
	if err := json.Unmarshal(b, &m); err != nil {
		return m, fmt.Errorf("read manifest %s: %w: the file is not an export manifest: %w", path, ErrNotBefore, err)
	}
	if m.Export == "" || m.Columns == nil {
		return m, fmt.Errorf("read manifest %s: %w: the file is not an export manifest", path, ErrNotBefore)
	}
	return m, nil
}

// Before tells why an export of the same kind, of this ledger and with this filter,
// behind m.Position, would not go on where m ended. The filter's own bounds in the
// log do not count.
func (m Manifest) Before(kind, ledger string, filter any) error {
	if m.Export != kind {
		return fmt.Errorf("%w: the manifest is for %s, not %s", ErrNotBefore, m.Export, kind)
	}
	if m.Ledger != ledger {
		return fmt.Errorf("%w: the manifest is from another ledger", ErrNotBefore)
	}
	was, err := bounds(m.Filter)
	if err != nil {
		return err
	}
	is, err := bounds(filter)
	if err != nil {
		return err
	}
	if !reflect.DeepEqual(was, is) {
		return fmt.Errorf("%w: the manifest's filter is %v, but this export's is %v", ErrNotBefore, shown(was), shown(is))
	}
	return nil
}

// bounds is a filter as JSON has it, without where it begins and ends in the log.
func bounds(filter any) (map[string]any, error) {
	b, err := json.Marshal(filter)
	if err != nil {
		return nil, err
	}
	out := map[string]any{}
	if err := json.Unmarshal(b, &out); err != nil {
		return nil, fmt.Errorf("read the filter of a manifest: %w", err)
	}
	maps.DeleteFunc(out, func(key string, _ any) bool { return key == "after" || key == "as_of_position" })
	return out, nil
}

func shown(filter map[string]any) string {
	if len(filter) == 0 {
		return "none"
	}
	b, _ := json.Marshal(filter) // it came from JSON
	return string(b)
}
