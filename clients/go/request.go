package paxledger

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// identity is what makes it safe to send a request again.
type identity int

const (
	identityNone    identity = iota
	identityItself           // it is idempotent as it is
	identityID               // the body's id
	identityRequest          // the body's field "request"
	identityHeader           // the Idempotency-Key
)

// shape is what a successful response must be, so that a proxy's page is not taken for one.
type shape int

const (
	shapeAny shape = iota
	shapeObject
	shapeResource // with an id
	shapeList     // with a list in data
)

type route struct {
	method, path string
	writes       bool
	identity     identity
	shape        shape
	accepts202   bool
	priority     int // under overload; -1 is never shed
}

// request has the arguments of a generated method.
type request struct {
	route   *route
	path    []any
	query   any // a pointer to a struct with query tags
	body    any
	upload  []byte
	sink    io.Writer
	options []Option
	cursor  string        // replaces the query's
	waits   time.Duration // how long the server may hold the response back on purpose
}

// encoded is a request that is ready to send.
type encoded struct {
	callOptions
	target  string
	content []byte
	id      string // for errors, and for the priority under overload
	about   string // the id that the response must have
}

// NewID returns an id that nobody else generates: the time, and 96 random bits.
func NewID() string {
	var random [12]byte
	if _, err := rand.Read(random[:]); err != nil {
		panic(fmt.Sprintf("paxledger: no random numbers: %v", err))
	}
	return fmt.Sprintf("%x-%x", time.Now().UnixMilli(), random)
}

var errUnsureWithoutID = errors.New("nothing was sent: Unsure needs the id of the earlier call, because a new id could pay twice")

var placeholder = regexp.MustCompile(`\{\w+\}`)

var resources = regexp.MustCompile(`^/v1/ledgers/\{ledger\}/(accounts|transfers|transactions|approvals|webhooks)\b`)

var paymentPath = regexp.MustCompile(`^/v1/ledgers/[^/]+/(?:transfers|transactions)/([^/]+)$`)

// declinedID returns the id of a new payment that was declined, or else nothing.
func declinedID(problem *Problem) string {
	if found := paymentPath.FindStringSubmatch(problem.Instance); found != nil {
		return found[1]
	}
	return ""
}

// isOtherID allows for a leg, as in order~1, that stands for its transaction.
func isOtherID(found, sent string) bool {
	return found != "" && sent != "" && !strings.HasPrefix(found+"~", sent+"~") && !strings.HasPrefix(sent, found+"~")
}

// namesNoLeg reports whether a capture or refund takes everything only because its map of legs is empty.
func namesNoLeg(body any) bool {
	switch body := body.(type) {
	case TransactionCapture:
		return body.Amount == nil && body.Transfers != nil && len(body.Transfers) == 0
	case TransactionRefund:
		return body.Amount == nil && body.Transfers != nil && len(body.Transfers) == 0
	}
	return false
}

// namesNoItem reports whether a capture or refund has an empty list in Only. JSON would leave it out, which means all items.
func namesNoItem(body any) bool {
	switch body := body.(type) {
	case TransactionCapture:
		return body.Only != nil && len(body.Only) == 0
	case TransactionRefund:
		return body.Only != nil && len(body.Only) == 0
	}
	return false
}

func (r *request) encode(strict bool) (*encoded, error) {
	e := &encoded{callOptions: optionsOf(r.options), content: r.upload}
	next := 0
	var invalid error
	e.target = placeholder.ReplaceAllStringFunc(r.route.path, func(name string) string {
		value := fmt.Sprint(r.path[next])
		next++
		if value == "" {
			invalid = fmt.Errorf("nothing was sent: %s is empty", strings.Trim(name, "{}"))
		}
		if name != "{ledger}" && e.id == "" {
			e.id = value
		}
		if value == "." || value == ".." { // proxies remove these from a path, so the API has another spelling
			return "~" + value
		}
		return url.PathEscape(value)
	})
	query := queryOf(r.query)
	if r.cursor != "" {
		query.Set("cursor", r.cursor)
		query.Del("start")
	}
	if e.dryRun {
		query.Set("dry_run", "true")
	}
	if len(query) > 0 {
		e.target += "?" + strings.ReplaceAll(query.Encode(), "+", "%20")
	}
	if strict && namesNoLeg(r.body) {
		invalid = errors.New("nothing was sent: Transfers is empty, which means the full amount; if you want that, leave it nil")
	}
	if namesNoItem(r.body) {
		invalid = errors.New("nothing was sent: Only is empty; to act on all items, leave it nil")
	}
	if invalid != nil {
		return e, invalid
	}
	about := e.id
	err := r.encodeBody(e)
	if r.route.identity == identityID {
		about = e.id
	}
	if resources.MatchString(r.route.path) && r.route.identity != identityHeader { // the response of a job has the job's id
		e.about = about
	}
	return e, err
}

// encodeBody generates the id that all attempts share, unless the caller gave one.
func (r *request) encodeBody(e *encoded) (err error) {
	body := r.body
	if field := map[identity]string{identityID: "ID", identityRequest: "Request"}[r.route.identity]; e.unsure && e.key == "" {
		if r.route.identity == identityHeader || (field != "" && reflect.ValueOf(body).FieldByName(field).IsZero()) {
			e.id = ""
			return errUnsureWithoutID
		}
	}
	switch r.route.identity {
	case identityID:
		body, e.id = r.withField(body, "ID", e.key)
		e.key = e.id
	case identityRequest:
		body, e.id = r.withField(body, "Request", e.key)
		e.key = ""
	case identityHeader:
		e.key = orDefault(e.key, NewID())
		e.id = e.key
	}
	if e.key != "" && r.route.method != http.MethodGet {
		e.header.Set("Idempotency-Key", e.key)
	}
	if body != nil {
		e.content, err = marshal(body)
	}
	return err
}

// withField returns a copy of the struct whose string field is not empty, and that field's value.
func (r *request) withField(body any, name, preferred string) (any, string) {
	copied := reflect.New(reflect.TypeOf(body)).Elem()
	copied.Set(reflect.ValueOf(body))
	field := copied.FieldByName(name)
	if field.String() == "" {
		field.SetString(orDefault(preferred, NewID()+r.homeSuffix(body)))
	}
	return copied.Interface(), field.String()
}

// homeSuffix puts a payment's id on the shard of its first debit account, so that no further shard takes part (ADR 0007).
func (r *request) homeSuffix(body any) string {
	const homes = 960 // a multiple of the usual numbers of shards
	account := ""
	if transfer, ok := body.(NewTransfer); ok {
		account = transfer.DebitAccount
	} else if transaction, ok := body.(NewTransaction); ok && len(transaction.Transfers) > 0 {
		account = transaction.Transfers[0].DebitAccount
	}
	if account == "" {
		return ""
	}
	return fmt.Sprintf("@%04s", strconv.FormatUint(xxh64(fmt.Appendf(nil, "\x01%v\x00%s", r.path[0], account))%homes, 36))
}

func queryOf(params any) url.Values {
	query := url.Values{}
	if params == nil || reflect.ValueOf(params).IsNil() {
		return query
	}
	fields := reflect.ValueOf(params).Elem()
	for i := 0; i < fields.NumField(); i++ {
		name, _, required := strings.Cut(fields.Type().Field(i).Tag.Get("query"), ",")
		if fields.Field(i).IsZero() && !required {
			continue
		}
		switch value := fields.Field(i).Interface().(type) {
		case []string:
			query[name] = value
		case map[string]string:
			for key, one := range value {
				query.Set(name+"."+key, one)
			}
		case *time.Time:
			query.Set(name, value.UTC().Format(time.RFC3339Nano))
		case *Amount:
			query.Set(name, value.String())
		default:
			query.Set(name, fmt.Sprint(reflect.Indirect(fields.Field(i))))
		}
	}
	return query
}

// marshal leaves <, > and & as they are, because the server stores metadata byte for byte and limits its size.
func marshal(value any) ([]byte, error) {
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(value)
	return bytes.TrimSuffix(text.Bytes(), []byte("\n")), err
}

// unmarshal keeps the numbers in metadata exact, as json.Number.
func unmarshal(text []byte, value any) error {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	return decoder.Decode(value)
}

func marshalWithNulls(value any, nulls []string) ([]byte, error) {
	text, err := marshal(value)
	fields := map[string]json.RawMessage{}
	if err == nil {
		err = json.Unmarshal(text, &fields)
	}
	if err != nil {
		return nil, err
	}
	for name, field := range fields {
		if string(field) == "null" {
			delete(fields, name)
		}
	}
	for _, name := range nulls {
		fields[name] = json.RawMessage("null")
	}
	return marshal(fields)
}
