package todo

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestAPIDocumentsEveryKind(t *testing.T) {
	field, _ := reflect.TypeFor[types.Task]().FieldByName("Kind")
	documented := slices.Sorted(strings.SplitSeq(field.Tag.Get("enum"), ","))
	if !slices.Equal(documented, Kinds()) {
		t.Errorf("the API documents\n%v\nand the table has\n%v", documented, Kinds())
	}
}
