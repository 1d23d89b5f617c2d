package paxledger

import (
	"bytes"
	"fmt"
	"math/big"
)

// Amount is a whole number of minor units: 1050 is 10.50 in USD/2. It can be larger than an int64.
type Amount struct{ big.Int }

// NewAmount returns so many minor units.
func NewAmount(minorUnits int64) *Amount {
	amount := new(Amount)
	amount.SetInt64(minorUnits)
	return amount
}

// AmountFromBig returns a copy of minorUnits.
func AmountFromBig(minorUnits *big.Int) *Amount {
	amount := new(Amount)
	amount.Set(minorUnits)
	return amount
}

// ParseAmount reads minor units in decimal digits.
func ParseAmount(digits string) (*Amount, error) {
	amount := new(Amount)
	if _, ok := amount.SetString(digits, 10); !ok {
		return nil, fmt.Errorf("paxledger: %q is not a whole number of minor units", digits)
	}
	return amount, nil
}

// MarshalJSON writes a string, which no JSON parser rounds.
func (a Amount) MarshalJSON() ([]byte, error) { return []byte(`"` + a.String() + `"`), nil }

// UnmarshalJSON reads a string of digits or an integer.
func (a *Amount) UnmarshalJSON(text []byte) error {
	parsed, err := ParseAmount(string(bytes.Trim(text, `"`)))
	if err == nil {
		a.Set(&parsed.Int)
	}
	return err
}
