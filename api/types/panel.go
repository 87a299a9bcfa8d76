package types

import "time"

// PanelLinkRequest says what a pay panel is for. Its agent is the actor of the request.
type PanelLinkRequest struct {
	OrderNo  string `json:"order_no" minLength:"1" maxLength:"128" example:"2026030100017"`
	External string `json:"external,omitempty" doc:"Ticket number, which every payout of the panel records" maxLength:"128" example:"AS-1042"`
	Entry    string `json:"entry,omitempty" doc:"Kind of the host page. Defaults to after_sales_detail with a ticket, and to order_detail without" enum:"order_detail,after_sales_detail,app_order_detail,app_after_sales_detail"`
	Origin   string `json:"origin" doc:"Origin of the host page, which receives the result. Must be listed in the setting panel.origins" minLength:"1" maxLength:"256" example:"https://desk.shop.example"`
}

// PanelLink opens a pay panel once.
type PanelLink struct {
	URL       string    `json:"url" doc:"Source of the frame. Relative to the server if it has no public address"`
	ExpiresAt time.Time `json:"expires_at" doc:"Time until which the link can be opened"`
}
