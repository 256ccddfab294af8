// Package variables is where each package of a solution lists its variables for the driver.
package variables

// All has a pointer to each variable.
var All []any
