package types

// OrderSchedule says when a merchant's orders will be sent again.
type OrderSchedule struct {
	NextWithin int `json:"next_within_seconds" doc:"Seconds after which the next complete update is overdue. 0 expects none" minimum:"0" maximum:"2678400" example:"1800"`
}
