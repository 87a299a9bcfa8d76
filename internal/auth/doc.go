// Package auth is the folder of who is let in, and what they may do.
//
//   - access is the one table of which role or API key may call which operation. Start there.
//   - identity issues and verifies tokens and API keys, also those of an OpenID Connect provider.
//   - users stores logins, passwords, invitations and sessions, and totp the second factor.
//   - panel defines the links of the pay panel, and livemode keeps the sandbox's forms from moving real money.
//   - remaining lists the tokens and webhooks that still work after a person has lost their role.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package auth
