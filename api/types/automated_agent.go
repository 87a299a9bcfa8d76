package types

// AutomatedAgent adds an agent that is a program.
type AutomatedAgent struct {
	ID       string   `json:"id" doc:"Agent ID" minLength:"1" maxLength:"128" example:"assistant"`
	Approver string   `json:"approver,omitempty" doc:"ID of the owner or supervisor who approves and confirms what the agent cannot pay on its own. Defaults to the owner" maxLength:"128"`
	Quota    QuotaPut `json:"quota" doc:"Must have a daily or monthly amount"`
}

// AutomatedAgentKey is what a new automated agent connects with.
type AutomatedAgentKey struct {
	Key      string `json:"key" doc:"API key. It is returned only once, and is valid until the agent is removed"`
	MCPPath  string `json:"mcp_path" doc:"Path of the MCP endpoint on this server" example:"/v1/merchants/m1/mcp"`
	Position int64  `json:"position" doc:"Position of the last event that added the agent"`
}
