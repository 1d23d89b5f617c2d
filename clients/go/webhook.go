package paxledger

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"
)

const webhookTolerance = 5 * time.Minute

// ErrInvalidWebhook says that a message is not known to come from the cluster. Respond with 400, and do nothing else.
var ErrInvalidWebhook = errors.New("paxledger: invalid webhook")

var webhookSecret = regexp.MustCompile(`^whsec_([A-Za-z0-9+/]{32,})={0,2}$`)

// VerifyWebhook checks a message's signature and that it is at most five minutes old (Standard Webhooks 1.0), and only then parses it.
// body is the bytes as they arrived. A message may arrive twice, and an event in two messages, so remember the ids of events.
func VerifyWebhook(secret string, header http.Header, body []byte) (*WebhookMessage, error) {
	secret = strings.TrimSpace(secret)
	// With an empty key, as from a variable that is not set, anybody could sign.
	key, err := base64.RawStdEncoding.DecodeString(webhookSecret.ReplaceAllString(secret, "$1"))
	if err != nil || !webhookSecret.MatchString(secret) {
		return nil, errors.New("paxledger: the webhook secret must be whsec_ followed by base64")
	}
	id, timestamp := header.Get("Webhook-Id"), header.Get("Webhook-Timestamp")
	seconds, err := strconv.ParseUint(timestamp, 10, 40)
	if id == "" || err != nil || time.Since(time.Unix(int64(seconds), 0)).Abs() > webhookTolerance {
		return nil, fmt.Errorf("%w: its id is missing, or its timestamp is invalid, too old or in the future", ErrInvalidWebhook)
	}
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(id + "." + timestamp + "."))
	mac.Write(body)
	wanted := []byte("v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	for _, signature := range strings.Split(header.Get("Webhook-Signature"), " ") {
		if hmac.Equal([]byte(signature), wanted) {
			message := new(WebhookMessage)
			if err := unmarshal(body, message); err != nil {
				return nil, fmt.Errorf("paxledger: the webhook message cannot be read: %w", err)
			}
			return message, nil
		}
	}
	return nil, fmt.Errorf("%w: no signature matches the secret", ErrInvalidWebhook)
}
