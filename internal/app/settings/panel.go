package settings

import "github.com/amends-ledger/amends/internal/workflow/panel"

// PanelOrigins are the sites that may frame the pay panel.
func (c *Config) PanelOrigins() []string {
	origins, _ := panel.ParseOrigins(c.Text("panel.origins")) // it was checked
	return origins
}

func checkOrigins(text string) error {
	_, err := panel.ParseOrigins(text)
	return err
}
