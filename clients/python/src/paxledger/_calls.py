"""Takes a request through its attempts, by the rules of docs/guides/clients.md."""
import contextlib
import dataclasses
import math
import random
import re
import time
from collections.abc import Iterable
from typing import Any

from ._codec import Model, ResponseInfo, decoder
from ._combining import Combiner
from ._effects import First, Reply, Send, Silence, Sleep, Spawn, Start, Steps, is_api_file, is_html, json_of
from ._endpoints import Endpoint, Endpoints, RetryBudget, rank_of
from ._errors import ApiError, DeclinedError, NotDoneError, OutcomeUnknownError, PaxLedgerError, RejectedError
from ._hedging import Pace, can_overlap, is_quick
from ._json import loads
from ._request import Request
from .models import EndpointList, Problem

_DEFAULT_TIMEOUT = 30.0
_UPLOAD_RATE = 64 << 10  # bytes per second: the slowest upload that a node accepts
_PAUSE_MIN, _PAUSE_MAX = 0.01, 1.0
_ATTEMPT_MIN, _ATTEMPT_MAX = 0.05, 60.0  # the range of Request-Timeout-Ms
_GRACE = 1.0  # after the server's own deadline
_PIECE_TIMEOUT = 60.0  # of an export
_FAULTS_MAX = 3  # after so many, it is not a node that stops, but a fault that lasts
_REJECTIONS_MAX = 3  # at least 2: an older server shows that a decline is stored only by replaying it
_PAYMENT_PATH = re.compile(r"/v1/ledgers/[^/]+/(?:transfers|transactions)/([^/]+)")  # in the decline of a new payment
_SHED_PAUSE = 0.1
_PROBE_SHARE = 0.01  # of the requests above a cutoff are sent anyway
_CHECK_TIMEOUT = 0.5
_LATE_TICK = 0.05  # how often a late attempt is looked at


@dataclasses.dataclass
class Session:
    """What all calls of one client share."""

    endpoints: Endpoints
    discover: bool
    timeout: float | None
    attempt_timeout: float
    strict: bool
    combiner: Combiner
    hedge: bool
    pace: Pace = dataclasses.field(default_factory=Pace)
    budget: RetryBudget = dataclasses.field(default_factory=RetryBudget)
    is_closed: bool = False

    def renewed(self) -> "Session":
        return dataclasses.replace(self, endpoints=self.endpoints.renewed(), combiner=self.combiner.renewed(), pace=Pace(), budget=RetryBudget())

    def pause(self, attempts: int, least: float, deadline: float) -> Steps[bool]:
        """Waits before a retry, longer after each attempt. False: there is no time for one."""
        pause = least + min(_PAUSE_MIN * 2 ** min(attempts - 1, 10), _PAUSE_MAX) * random.uniform(0.5, 1)
        left = deadline - time.monotonic()
        wait = self.budget.take(left) if pause < left and not self.is_closed else None
        if wait is not None:
            yield Sleep(max(pause, wait))
        return wait is not None

    def addressed(self, endpoint: Endpoint, send: Send) -> Send:
        books = {"Books-Id": self.endpoints.books_id} if self.endpoints.books_id else {}
        return dataclasses.replace(send, url=endpoint.origin + send.url, headers={**books, **send.headers})

    def exchange(self, endpoint: Endpoint, send: Send) -> Steps[Reply | Silence]:
        return (yield from self.note(endpoint, send.url, (yield self.addressed(endpoint, send))))

    def note(self, endpoint: Endpoint, target: str, outcome: Reply | Silence) -> Steps[Reply | Silence]:
        """Notes what the outcome says about the endpoint."""
        endpoint.has_bad_certificate = isinstance(outcome, Silence) and outcome.is_bad_certificate
        if isinstance(outcome, Silence) or outcome.headers.get("door-closing") == "true":
            endpoint.failed()
        elif outcome.status < 300 and not is_html(outcome.headers):
            endpoint.failures = 0
        if isinstance(outcome, Reply):
            endpoint.heard_at = time.monotonic()
            if target not in ("/readyz", "/v1/endpoints"):  # these are never shed, so they do not show the cutoff
                self.budget.on_response()
                endpoint.note_cutoff(outcome.headers.get("admission-level"))
            if self.discover and self.endpoints.take_discovery(outcome.headers.get("doors-version")):
                yield Spawn(self._read_endpoints(endpoint))
        return outcome

    def probe(self, endpoint: Endpoint) -> Steps[None]:
        try:
            yield from self.exchange(endpoint, Send("GET", "/readyz", {}, None, _GRACE))
        finally:
            if endpoint.failures > 0 and endpoint.probe_at == math.inf:
                endpoint.failed()

    def check(self, endpoint: Endpoint) -> Steps[None]:
        """Probes an endpoint that is in use. A gateway may have no /readyz, so only silence and 503 count."""
        outcome = yield from self.exchange(endpoint, Send("GET", "/readyz", {}, None, _CHECK_TIMEOUT))
        if isinstance(outcome, Reply) and outcome.status == 503:
            endpoint.failed()

    def _read_endpoints(self, endpoint: Endpoint) -> Steps[None]:
        listed, again_after = None, 0.5
        try:
            outcome = yield from self.exchange(endpoint, Send("GET", "/v1/endpoints", {}, None, 5))
            if isinstance(outcome, Reply) and outcome.status < 500:
                with contextlib.suppress(ValueError):
                    listed = decoder(EndpointList)(loads(outcome.content)) if outcome.status == 200 else None
                again_after = 0.5 if listed else 30
        finally:
            self.endpoints.end_discovery(listed, again_after)


def _upload_time(content: bytes | None) -> int:
    return len(content or b"") // _UPLOAD_RATE


def _has_shape(document: Any, shape: str) -> bool:
    """False for what the API would not send, such as a proxy's login page."""
    member = {"resource": ("id", str), "list": ("data", list)}.get(shape)
    return isinstance(document, dict) and (member is None or isinstance(document.get(member[0]), member[1]))


def is_other_id(found: object, sent: str | None) -> bool:
    """A leg, as in `order~1`, can stand for its transaction."""
    return sent is not None and isinstance(found, str) and not (f"{found}~".startswith(f"{sent}~") or sent.startswith(f"{found}~"))


def _error_of(reply: Reply, request_id: str | None) -> ApiError:
    document, problem = json_of(reply), None
    if isinstance(document, dict) and isinstance(document.get("code"), str):
        with contextlib.suppress(ValueError):
            problem = decoder(Problem)(document)
    # Older servers do not send `recorded`, but they mark a stored decline as a replay when it is sent again.
    recorded = problem is not None and reply.status < 500 and (
        problem.code in ("idempotency_conflict", "account_exists_with_other_fields") or problem.recorded is True
        or reply.headers.get("idempotent-replayed") == "true")
    kind = DeclinedError if reply.status == 422 and problem else RejectedError
    return kind(reply.status, problem, request_id, reply.headers.get("request-id"), recorded)


@dataclasses.dataclass(frozen=True)
class _Retry:
    least_pause: float = 0


class Call:
    def __init__(self, session: Session, request: Request, deadline: float | None = None) -> None:
        self._session, self._request = session, request
        self._content = request.content()
        self._target = request.target
        for name, value in {**request.options.headers, "Consistency-Token": request.options.after or ""}.items():
            if not re.fullmatch(r"[!-9;-~]+", name) or not re.fullmatch(r"([!-~]([ -~]*[!-~])?)?", value):
                raise ValueError(f"the header {name!r} is not valid")
        timeout = session.timeout if request.options.timeout is None else request.options.timeout
        if timeout is None:
            timeout = _DEFAULT_TIMEOUT + _upload_time(self._content)
        self.deadline = time.monotonic() + timeout + request.waits if deadline is None else deadline
        self.unsure = request.options.unsure
        """An attempt may have had an effect. From then on, only a recorded outcome ends a write."""
        self._rank = rank_of(request.route.priority, request.id)
        self._tried: set[Endpoint] = set()
        self._stay_at: Endpoint | None = None
        self._faults = self._rejections = 0
        self._reason = "the client is closed"
        self._cause: ApiError | None = None

    def run(self) -> Steps[Any]:
        attempts = 0
        while True:
            endpoint = yield from self._admitting_endpoint()
            if self._session.hedge and len(self._session.endpoints.all) > 1 and can_overlap(self._request, self._content):
                endpoint, outcome = yield from self._race(endpoint)
            else:
                outcome = yield from self._session.exchange(endpoint, self._attempt(self._request.route.method, self._target))
            if isinstance(outcome, Silence):
                result = self._after_silence(outcome)
            elif 200 <= outcome.status < 300:
                result = yield from self._after_success(endpoint, outcome)
            else:
                result = self._after_error(endpoint, outcome)
            if not isinstance(result, _Retry):
                return result
            attempts += 1
            if not (yield from self._session.pause(attempts, result.least_pause, self.deadline)):
                raise self._given_up()

    @property
    def _can_repeat(self) -> bool:
        return self._request.route.identity != "none" or not self._request.writes

    def _given_up(self) -> PaxLedgerError:
        error = (OutcomeUnknownError if self._request.writes and self.unsure else NotDoneError)(self._request.id, self._reason)
        error.__cause__ = self._cause
        return error

    def _admitting_endpoint(self) -> Steps[Endpoint]:
        """Waits while the endpoint's Admission-Level says that it would reject the request."""
        probes = random.random() < _PROBE_SHARE
        while not self._session.is_closed:
            for failed in self._session.endpoints.take_probes():
                yield Spawn(self._session.probe(failed))
            endpoint = self._stay_at or self._session.endpoints.choose(self._tried, self._rank)
            if probes or not endpoint.sheds(self._rank):
                self._stay_at = None
                self._tried.add(endpoint)
                return endpoint
            self._reason = f"{endpoint.origin} is overloaded and is shedding load"
            if time.monotonic() + _SHED_PAUSE >= self.deadline:
                break
            yield Sleep(_SHED_PAUSE * random.uniform(0.5, 1))
        raise self._given_up()

    def _race(self, endpoint: Endpoint) -> Steps[tuple[Endpoint, Reply | Silence]]:
        """An attempt and its hedges. Gives the first outcome that settles the call, or else the last one."""
        session, method, delay = self._session, self._request.route.method, self._session.pace.delay
        quick, timeout, overlapped = is_quick(method, self._target), delay, False
        running = {(yield Start(session.addressed(endpoint, self._attempt(method, self._target)))): (endpoint, time.monotonic())}
        while True:
            done = yield First(list(running), timeout)
            timeout = _LATE_TICK
            if done is None:
                (endpoint, began), *others = running.values()
                if not others and time.monotonic() - began >= delay and (hedge := (yield from self._hedge_for(endpoint, quick))):
                    running[(yield Start(session.addressed(hedge, self._attempt(method, self._target))))] = hedge, time.monotonic()
                    overlapped = True
                continue
            endpoint, began = running.pop(done)
            outcome = yield from session.note(endpoint, self._target, done.result())
            settles = self._settles(outcome)
            # An attempt may carry on what another one began, so not even a 503 says that nothing happened.
            had_no_effect = not outcome.sent if isinstance(outcome, Silence) else outcome.status // 100 == 4
            self.unsure |= overlapped and (settles or not had_no_effect)
            if settles and quick:
                self._note_pace(endpoint, began, delay, running.values())
            if settles or not running:
                return endpoint, outcome

    def _hedge_for(self, late: Endpoint, quick: bool) -> Steps[Endpoint | None]:
        session = self._session
        if (other := session.endpoints.choose_hedge(late, self._tried)) is None or session.is_closed or time.monotonic() >= self.deadline:
            return None
        if session.endpoints.take_check(late, session.pace.delay):
            yield Spawn(session.check(late))
        is_due = late.failures > 0 or (quick and (late.is_suspect or session.pace.allowance.take_now()))
        if not is_due or not session.budget.take_now(reserve=0.5):
            return None
        self._tried.add(other)
        return other

    def _settles(self, outcome: Reply | Silence) -> bool:
        """Whether no other attempt can have another outcome."""
        if isinstance(outcome, Silence) or outcome.status in (202, 429) or outcome.status >= 500:
            return False
        return outcome.status < 300 or not self._request.writes or _error_of(outcome, None).recorded

    def _note_pace(self, winner: Endpoint, began: float, delay: float, others: Iterable[tuple[Endpoint, float]]) -> None:
        now = time.monotonic()
        self._session.pace.allowance.on_response()
        if winner.note_time(began, delay):
            self._session.pace.record(now - began)
        for loser in (endpoint for endpoint, since in others if since < began):
            loser.outrun, loser.lagged_at = loser.outrun + 1, now

    def _attempt(self, method: str, target: str) -> Send:
        request = self._request
        content = None if method == "GET" else self._content
        limit = min(self._session.attempt_timeout, _ATTEMPT_MAX) + _upload_time(content)
        within = max(min(limit, self.deadline - request.waits - time.monotonic()), _ATTEMPT_MIN)
        headers = {"Request-Timeout-Ms": str(math.ceil(min(within, _ATTEMPT_MAX) * 1000))}
        if content is not None:
            headers["Content-Type"] = "application/json" if request.upload is None else "application/octet-stream"
        if request.key is not None and method != "GET":
            headers["Idempotency-Key"] = request.key
        if request.options.after:
            headers["Consistency-Token"] = request.options.after
        own = {name.lower() for name in request.options.headers}
        headers = {name: value for name, value in headers.items() if name.lower() not in own} | dict(request.options.headers)
        timeout = _PIECE_TIMEOUT if request.sink else within + request.waits + _GRACE
        return Send(method, target, headers, content, timeout, request.sink)

    def _after_silence(self, silence: Silence) -> _Retry:
        self._reason = f"the export is incomplete: {silence.reason}" if silence.has_written else silence.reason
        self.unsure |= silence.sent
        if silence.has_written or (silence.sent and not self._can_repeat) or all(one.has_bad_certificate for one in self._session.endpoints.all):
            raise self._given_up()
        return _Retry()

    def _after_success(self, endpoint: Endpoint, reply: Reply) -> Steps[Any]:
        route = self._request.route
        is_from_api = is_api_file(reply.headers) or (route.result is str and "request-id" in reply.headers)
        if route.shape == "any" and reply.status == 200 and is_from_api:
            return reply.content.decode() if route.result is str else reply.content if route.result is bytes else None
        document = json_of(reply)
        says_in_doubt = isinstance(document, dict) and document.get("status") == "in_doubt"
        in_doubt = self._request.writes and (says_in_doubt or (reply.status == 202 and not route.accepts_202))
        fits = route.shape != "any" and _has_shape(document, route.shape)
        is_other = fits and is_other_id(document.get("id" if route.shape == "resource" else "account"), self._request.about)
        if fits and not in_doubt and not is_other:
            with contextlib.suppress(ValueError):
                result = decoder(route.result)(document)
                if isinstance(result, Model):
                    header = reply.headers.get
                    info = ResponseInfo(reply.status, header("idempotent-replayed") == "true", header("consistency-token"), header("etag"),
                                        header("request-id"))
                    object.__setattr__(result, "response", info)
                return result
        if not in_doubt:
            return self._after_foreign(endpoint, reply, "about another id" if is_other else "not with the API's JSON")
        self.unsure, self._reason = True, f"the outcome is not known yet ({reply.status})"
        if not self._can_repeat:
            raise self._given_up()
        # This read makes the server resolve the transaction. Its result is not used, because a 404 only means "not yet".
        if re.fullmatch(r"/[!-~]*", location := reply.headers.get("location", "")):
            yield from self._session.exchange(endpoint, self._attempt("GET", location))
        return _Retry()

    def _after_foreign(self, endpoint: Endpoint, reply: Reply, how: str) -> _Retry:
        """The response is not the API's to this request, so it says nothing about the outcome."""
        endpoint.failed()
        self.unsure, self._reason = True, f"{endpoint.origin} responded with {reply.status}, but {how}"
        self._faults += 1
        if not self._can_repeat or self._faults >= _FAULTS_MAX:
            raise self._given_up()
        return _Retry()

    def _after_error(self, endpoint: Endpoint, reply: Reply) -> _Retry:
        error = self._cause = _error_of(reply, self._request.id)
        if error.problem is None and reply.status >= 500:
            return self._after_foreign(endpoint, reply, "not with the API's JSON")
        declined = error.problem and _PAYMENT_PATH.fullmatch(error.problem.instance or "")
        if declined and error.recorded and is_other_id(declined[1], self._request.about):
            return self._after_foreign(endpoint, reply, "about another id")
        self._reason = str(error)
        if reply.status == 429 or (error.problem is not None and error.problem.retryable):
            return self._after_no_effect(endpoint, reply, error)
        if reply.status >= 500:
            self.unsure = True
            self._faults += 1
            if self._faults < _FAULTS_MAX and self._can_repeat:
                return _Retry()
            raise self._given_up() if self._request.writes else error
        if not self._request.writes or not self.unsure or error.recorded:
            raise error
        # This rejection says nothing about the earlier attempt. Another endpoint may still have the recorded outcome.
        self._rejections += 1
        if self._rejections >= _REJECTIONS_MAX:
            raise self._given_up()
        return _Retry()

    def _after_no_effect(self, endpoint: Endpoint, reply: Reply, error: ApiError) -> _Retry:
        retry_after = reply.headers.get("retry-after", "")
        pause = float(retry_after) if re.fullmatch(r"\d{1,6}", retry_after) else 0
        # Every data centre applies every write, so another endpoint does not help against overload of the cluster.
        if error.code == "overloaded" and "admission-level" in reply.headers:
            self._stay_at = endpoint
            return _Retry(pause)
        if error.code in ("unavailable", "access_not_confirmed"):
            endpoint.failed()
        return _Retry(pause if self._tried.issuperset(self._session.endpoints.all) else 0)
