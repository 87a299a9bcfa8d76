package privacy

import (
	"context"
	"regexp"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/checkdigit"
)

var (
	cardNumber = regexp.MustCompile(`^[0-9]{15,19}$`)
	// otherAccount matches an account with its kind, an Alipay login or user ID, and an IBAN.
	otherAccount = regexp.MustCompile(`[:@]|^(?:\+?86)?1[3-9][0-9]{9}$|^2088[0-9]{12}$|^[A-Za-z]{2}[0-9]{2}[0-9A-Za-z]{11,30}$`)
)

// PayeesWith returns the pseudonyms of a whole payee account, unless the merchant has erased it. That
// reads every account, so a text that does not look like one, such as most order numbers, finds none.
func (s *Service) PayeesWith(ctx context.Context, merchant, text string) (found []string, _ error) {
	bare := strings.NewReplacer(" ", "", "-", "").Replace(text)
	card := cardNumber.MatchString(bare) && checkdigit.Luhn(bare)
	other := otherAccount.MatchString(bare) && !domain.IsPayoutNo(strings.ToUpper(bare))
	if !card && !other {
		return nil, nil
	}
	all, err := s.o.Vault.Payees(ctx, "", samePayeeAccount(text))
	if err != nil {
		return nil, err
	}
	for _, pseudonym := range all {
		account, err := s.Value(ctx, merchant, pseudonym)
		if err != nil {
			return nil, err
		}
		if account != "" {
			found = append(found, pseudonym)
		}
	}
	return found, nil
}
