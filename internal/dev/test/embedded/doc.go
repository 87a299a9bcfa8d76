// Package embedded tests amends.Open, as another program would use it.
package embedded
