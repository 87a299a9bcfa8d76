package person

import (
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"testing"
	"unicode"

	"github.com/nyaruka/phonenumbers/v2"
)

const (
	phoneAdvice = `The vault looks people up by these forms, so stored customers may become other people: their marks
and limits no longer apply, and nobody can find or erase them. Compare both versions of phonenumbers.
A range that is new needs nothing, because of Unlearnt. A range that is gone, or a number that is read
otherwise, needs a migration of the vault, or the old version. Then pin the new digest.`
	foldAdvice = `The vault looks people up by these forms, so stored customers may become other people. Compare both
versions of golang.org/x/text and of Go's Unicode tables. A character that was unassigned needs nothing. Any
other change needs a migration of the vault, or the old version. Then pin the new digest.`
)

func TestUpdatesKeepTheNormalForms(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name           string
		write          func(*testing.T, io.Writer)
		digest, advice string
	}{
		{"phone ranges", writeRanges, "dcde104d60d0db27", phoneAdvice},
		{"phones", writePhones, "be97b0d2d5ebc4a9", phoneAdvice},
		{"characters", writeCharacters, "ab384de93f034712", foldAdvice},
	} {
		hash := sha256.New()
		c.write(t, hash)
		if got := fmt.Sprintf("%.8x", hash.Sum(nil)); got != c.digest {
			t.Errorf("the digest of the %s is %s, not %s.\n%s", c.name, got, c.digest, c.advice)
		}
	}
}

// writeRanges covers the small ranges that no quick sample would meet.
func writeRanges(t *testing.T, w io.Writer) {
	all, err := phonenumbers.MetadataCollection()
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range all.GetMetadata() {
		fmt.Fprintln(w, m.GetId(), m.GetCountryCode(), m.GetInternationalPrefix(), m.GetNationalPrefixForParsing(), m.GetNationalPrefixTransformRule(), m.GetLeadingDigits())
		for _, kind := range []*phonenumbers.PhoneNumberDesc{
			m.GetGeneralDesc(), m.GetMobile(), m.GetFixedLine(), m.GetTollFree(), m.GetPremiumRate(), m.GetSharedCost(),
			m.GetPersonalNumber(), m.GetVoip(), m.GetPager(), m.GetUan(), m.GetVoicemail(),
		} {
			fmt.Fprintln(w, kind.GetNationalNumberPattern(), kind.GetPossibleLength())
		}
	}
}

// writePhones varies the start and the spelling of each country's example of a mobile number.
func writePhones(_ *testing.T, w io.Writer) {
	for _, country := range slices.Sorted(maps.Keys(phonenumbers.GetSupportedRegions())) {
		example := phonenumbers.GetExampleNumberForTypeInRegion(country, phonenumbers.MOBILE)
		if example == nil {
			continue
		}
		national, code := phonenumbers.GetNationalSignificantNumber(example), strconv.Itoa(int(example.GetCountryCode()))
		for digit := range 10 {
			number := national[:1] + strconv.Itoa(digit) + national[2:]
			for _, prefix := range []string{"", "0", "+" + code + " ", "00" + code, "+" + code + " (0)"} {
				phone, _ := Phone(prefix+number, country) // "" is a result too
				fmt.Fprintln(w, Account(prefix+number, country), phone)
			}
		}
	}
	for start := 1000; start < 2000; start++ {
		fmt.Fprintln(w, Account(strconv.Itoa(start)+"1234567", ""))
	}
}

// writeCharacters folds each character between a letter and an accent, with which it may combine.
func writeCharacters(_ *testing.T, w io.Writer) {
	for c := rune(0); c <= unicode.MaxRune; c++ {
		if isUnused := c >= 0x40000 && c < 0xe0000 || c >= 0xe1000; !isUnused && !commonHan(c) {
			io.WriteString(w, Account("a"+string(c)+"\u0301", ""))
		}
	}
}

func TestUnlearnt(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ said, country, want string }{
		{"16101234567", "", "16101234567"},
		{"１６１ 0123 4567", "CN", "161 0123 4567"},
		{"71012345", "HK", "71012345"},
		{"+85271012345", "", ""}, // both forms are the same
		{"13800138000", "", ""},  // the library is never asked
		{"20260302", "", ""},
		{"Bea", "", ""},
	} {
		if got := Unlearnt(c.said, c.country); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
