package importer

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

const (
	maxNumbers = 200 // of one list, as in the API
	// maxExactDigits is how many digits of a number a spreadsheet keeps.
	maxExactDigits = 15
)

var (
	groupedNumber = regexp.MustCompile(`^[1-9][0-9]{0,2}([, ][0-9]{3})+(\.0+)?$`)
	numberPrefix  = regexp.MustCompile(`^(\p{Han}+:|(?i:no)[.:])+`)
)

// otherNumbers are an order's numbers besides its main one, from all of its rows.
type otherNumbers struct {
	other, tracking             []string
	unreadOther, unreadTracking string // see numberList
}

func numbersOf(other, tracking numberList) otherNumbers {
	return otherNumbers{other.numbers, tracking.numbers, other.unread, tracking.unread}
}

// numberList is what one column says. A number that cannot be read is no error, because the
// order's refund matters more.
type numberList struct {
	numbers []string
	unread  string // the first text that is left out
}

func (r Row) otherNumbers() otherNumbers {
	return numbersOf(r.numberList("other_numbers"), r.numberList("tracking_numbers"))
}

// numberList reads a cell with any count of numbers.
func (r Row) numberList(field string) (list numberList) {
	text := r.Text(field)
	if text == "" {
		return list
	}
	tracking := field == "tracking_numbers"
	if tracking && columns.Fold(r.Table.Heading(field)) == "快递信息" {
		text = numbersOfParcels(text)
	}
	// 101,102 is a list only in a shop whose order numbers are that short.
	if groupedNumber.MatchString(text) && (tracking || len(r.Text("order_no")) > 3) {
		whole, _, _ := strings.Cut(text, ".")
		digits := strings.NewReplacer(",", "", " ", "").Replace(whole)
		if len(digits) > maxExactDigits {
			return numberList{unread: text}
		}
		return numberList{numbers: []string{digits}}
	}
	all := strings.FieldsFunc(text, func(c rune) bool {
		courier := tracking && (unicode.Is(unicode.Han, c) || strings.ContainsRune(":：()（）[]【】", c))
		return courier || unicode.IsSpace(c) || strings.ContainsRune(",;|，；、", c)
	})
	for _, said := range all {
		var no string
		var err error
		if said == r.Text(field) { // the cell's type and its column show further damage
			no, err = r.Reference(field)
		} else {
			no, err = cell.Cell{Text: said}.Reference()
		}
		no = numberPrefix.ReplaceAllString(pasted.Number(no), "")
		isNumber := strings.ContainsFunc(no, unicode.IsDigit) // and not a dash, "null" or a courier's name
		mayBeCourier := tracking && !isNumber
		damaged := r.Damage(said) != nil && !mayBeCourier
		switch {
		case err != nil || damaged || len(no) > domain.MaxReferenceBytes:
			list.unread = cmp.Or(list.unread, said)
		case isNumber:
			list.add(no)
		}
	}
	return list
}

// parcel starts each entry of Douyin's "SF0220481613112-顺丰速运,Mug-10001,1;…". Titles have digits too.
var parcel = regexp.MustCompile(`(?:^|;)\s*([0-9A-Za-z]+(?:-[0-9]+)*)-(?:\p{Han}|[A-Za-z])`)

// numbersOfParcels leaves a text in another form as it is.
func numbersOfParcels(text string) string {
	var numbers []string
	for _, found := range parcel.FindAllStringSubmatch(text, -1) {
		numbers = append(numbers, found[1])
	}
	return cmp.Or(strings.Join(numbers, ";"), text)
}

func (l *numberList) add(numbers ...string) {
	for _, no := range numbers {
		switch {
		case slices.Contains(l.numbers, no):
		case len(l.numbers) == maxNumbers:
			l.unread = cmp.Or(l.unread, no)
		default:
			l.numbers = append(l.numbers, no)
		}
	}
}

func (n *otherNumbers) add(more otherNumbers) {
	other := numberList{n.other, cmp.Or(n.unreadOther, more.unreadOther)}
	other.add(more.other...)
	tracking := numberList{n.tracking, cmp.Or(n.unreadTracking, more.unreadTracking)}
	tracking.add(more.tracking...)
	*n = numbersOf(other, tracking)
}

// statedNumbers is nil for a file without the column, which keeps the stored numbers. So does an
// incomplete list: without one of its parts, a purchase would get a second limit.
func (r *Orders) statedNumbers(field string, numbers []string, unread string, merge *types.OrderMerge) *[]string {
	if !r.in.Has(field) {
		return nil
	}
	if unread != "" {
		merge.Keep = append(merge.Keep, field)
	}
	return new(append([]string{}, numbers...))
}
