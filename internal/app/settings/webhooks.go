package settings

import "github.com/amends-ledger/amends/internal/callout"

func checkNetworks(text string) error {
	_, err := callout.NewGuard(text)
	return err
}
