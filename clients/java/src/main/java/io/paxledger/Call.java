package io.paxledger;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes a request through its attempts, by the rules of docs/guides/clients.md. */
final class Call {
  private static final long DEFAULT_TIMEOUT_MS = 30_000;
  /** Bytes per second: the slowest upload that a node accepts. */
  private static final int UPLOAD_RATE = 64 << 10;
  private static final long PAUSE_MS_MIN = 10;
  private static final long PAUSE_MS_MAX = 1000;
  private static final long ATTEMPT_MS_MIN = 50;
  private static final long ATTEMPT_MS_MAX = 60_000;
  private static final String NOT_JSON = "not with the API's JSON";
  /** After the server's own deadline. */
  private static final long GRACE_MS = 1000;
  /** For each piece of an export. */
  private static final long PIECE_MS = 60_000;
  /** After so many, it is not a node that stops, but a fault that lasts. */
  private static final int FAULTS_MAX = 3;
  /** At least 2: an older server shows that a decline is stored only by replaying it. */
  private static final int REJECTIONS_MAX = 3;
  private static final long SHED_PAUSE_MS = 100;
  /** So many of the requests above a cutoff are sent anyway. */
  private static final double PROBE_SHARE = 0.01;
  /** In the decline of a new payment. */
  private static final Pattern PAYMENT_PATH = Pattern.compile("/v1/ledgers/[^/]+/(?:transfers|transactions)/([^/]+)");

  long deadlineMs;
  /** An attempt may have had an effect. From then on, only a recorded outcome ends a write. */
  boolean isUnsure;
  private final Transport transport;
  private final Request request;
  private final int rank;
  private final Set<Node> tried = new HashSet<>();
  private Node stayAt;
  private int faults;
  private int rejections;
  private String reason = "the client is closed, or the thread was interrupted";
  private Throwable cause;

  Call(Transport transport, Request request) {
    if (transport.isStrict && request.likelyMistake != null) {
      throw new IllegalArgumentException(request.likelyMistake + ". Nothing was sent");
    }
    this.transport = transport;
    this.request = request;
    RequestOptions options = request.options;
    Duration timeout = options.timeout == null ? transport.timeout : options.timeout;
    long timeoutMs = timeout == null ? DEFAULT_TIMEOUT_MS + uploadMs(request.content) : timeout.toMillis();
    deadlineMs = Transport.nowMs() + timeoutMs + request.waits.toMillis();
    isUnsure = options.isUnsure;
    rank = Node.rankOf(request.route.priority(), request.id);
  }

  static <T> T run(Transport transport, Request request, JavaType type) {
    return new Call(transport, request).run(type);
  }

  <T> T run(JavaType type) {
    for (int attempts = 1;; attempts++) {
      Race race = new Race(transport, request, tried, () -> attempt(request.route.method(), request.target()));
      Race.Ended ended = race.run(admittingNode(), deadlineMs);
      isUnsure |= race.isUnsure;
      Node node = ended.node();
      Reply reply = ended.reply();
      long leastPauseMs = 0;
      try {
        if (reply == null) {
          afterSilence(ended.silence());
        } else if (reply.status() / 100 == 2) {
          Object result = resultOrNull(node, reply, type);
          if (result != null) {
            request.options.onResponse.accept(new ResponseInfo(reply.status(), "true".equals(reply.header("Idempotent-Replayed")),
                reply.header("Consistency-Token"), reply.header("ETag"), reply.header("Request-Id")));
            @SuppressWarnings("unchecked")
            T typed = (T) result;
            return typed;
          }
        } else {
          leastPauseMs = afterError(node, reply);
        }
      } catch (Silence silence) {
        afterSilence(silence);
      }
      if (!pause(attempts, leastPauseMs)) {
        throw givenUp();
      }
    }
  }

  /** Waits before a retry, longer after each attempt. Returns false if there is no time for one. */
  boolean pause(int attempts, long leastMs) {
    long pauseMs = leastMs + jittered(Math.min(PAUSE_MS_MIN << Math.min(attempts - 1, 10), PAUSE_MS_MAX));
    long leftMs = deadlineMs - Transport.nowMs();
    long waitMs = pauseMs < leftMs ? transport.budget.take(leftMs) : -1;
    return waitMs >= 0 && sleep(Math.max(pauseMs, waitMs));
  }

  private static long uploadMs(byte[] content) {
    return content == null ? 0 : 1000L * (content.length / UPLOAD_RATE);
  }

  private static long jittered(long ms) {
    return ThreadLocalRandom.current().nextLong(ms / 2, ms + 1);
  }

  static boolean sleep(long ms) {
    try {
      Thread.sleep(ms);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean canRepeat() {
    return request.route.identity() != Route.Identity.NONE || !request.writes();
  }

  private PaxLedgerException givenUp() {
    return request.writes() && isUnsure ? new OutcomeUnknownException(request.id, reason, cause) : new NotDoneException(request.id, reason, cause);
  }

  /** Waits while the node's Admission-Level says that it would reject the request. */
  private Node admittingNode() {
    boolean probes = ThreadLocalRandom.current().nextDouble() < PROBE_SHARE;
    while (!transport.isClosed && !Thread.currentThread().isInterrupted()) {
      transport.probeFailedNodes();
      Node node = stayAt == null ? transport.nodes.choose(tried, rank) : stayAt;
      if (probes || !node.sheds(rank)) {
        stayAt = null;
        tried.add(node);
        return node;
      }
      reason = node.origin + " is overloaded and is shedding load";
      if (Transport.nowMs() + SHED_PAUSE_MS >= deadlineMs) {
        break;
      }
      sleep(jittered(SHED_PAUSE_MS));
    }
    throw givenUp();
  }

  private Transport.Exchange attempt(String method, String target) {
    long waitsMs = request.waits.toMillis();
    byte[] content = "GET".equals(method) ? null : request.content;
    long withinMs = Math.max(Math.min(transport.attemptTimeoutMs + uploadMs(content), deadlineMs - waitsMs - Transport.nowMs()), ATTEMPT_MS_MIN);
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.put("Request-Timeout-Ms", Long.toString(Math.min(withinMs, ATTEMPT_MS_MAX)));
    if (content != null) {
      headers.put("Content-Type", request.contentType);
    }
    if (request.key != null && !"GET".equals(method)) {
      headers.put("Idempotency-Key", request.key);
    }
    headers.putAll(request.options.headers);
    long timeoutMs = request.sink == null ? withinMs + waitsMs + GRACE_MS : PIECE_MS;
    return new Transport.Exchange(method, target, headers, content, timeoutMs, request.sink);
  }

  private void afterSilence(Silence silence) {
    reason = (silence.hasWritten ? "the export is incomplete: " : "") + silence.getMessage();
    cause = silence.getCause();
    isUnsure |= silence.sent;
    if (silence.hasWritten || silence.sent && !canRepeat() || transport.nodes.all.stream().allMatch(node -> node.hasBadCertificate)) {
      throw givenUp();
    }
  }

  /** Returns null if the call goes on. */
  private Object resultOrNull(Node node, Reply reply, JavaType type) throws Silence {
    Route route = request.route;
    if (route.shape() == Route.Shape.ANY) {
      if (!reply.isFromNode() || reply.isHtml() && !type.hasRawClass(String.class)) {
        afterForeign(node, reply, NOT_JSON);
        return null;
      }
      return type.hasRawClass(String.class) ? new String(reply.content(), StandardCharsets.UTF_8) : reply.content();
    }
    JsonNode document = Objects.requireNonNullElse(Json.<JsonNode>readOrNull(reply.content(), Json.TREE), MissingNode.getInstance());
    boolean fits = document.isObject() && (route.shape() != Route.Shape.RESOURCE || document.path("id").isTextual())
        && (route.shape() != Route.Shape.LIST || document.path("data").isArray());
    boolean isInDoubt = request.writes() && ("in_doubt".equals(document.path("status").asText()) || reply.status() == 202 && !route.accepts202());
    if (!isInDoubt) {
      boolean isOther = request.isOther(document.path(document.has("id") ? "id" : "account").textValue());
      Object result = fits && !isOther ? Json.readOrNull(reply.content(), type) : null;
      if (result == null) {
        afterForeign(node, reply, isOther ? "about another id" : NOT_JSON);
      }
      return result;
    }
    isUnsure = true;
    reason = "the outcome is not known yet (" + reply.status() + ")";
    if (!canRepeat()) {
      throw givenUp();
    }
    // This read makes the server resolve the transaction. Its result is not used, because a 404 only means "not yet".
    String location = reply.header("Location");
    if (location != null && location.startsWith("/")) {
      transport.send(node, attempt("GET", location));
    }
    return null;
  }

  /** The response is not the API's to this request, so it says nothing about the outcome. */
  private void afterForeign(Node node, Reply reply, String how) {
    node.failed();
    isUnsure = true;
    reason = node.origin + " responded with " + reply.status() + ", but " + how;
    if (!canRepeat() || ++faults >= FAULTS_MAX) {
      throw givenUp();
    }
  }

  /** Returns the least pause before another attempt. */
  private long afterError(Node node, Reply reply) {
    ApiException error = ApiException.of(reply, request.id);
    reason = error.getMessage();
    cause = error;
    Matcher declined = PAYMENT_PATH.matcher(error.isRecorded() ? Objects.toString(error.problem().instance(), "") : "");
    boolean isOther = declined.matches() && request.isOther(declined.group(1));
    if (isOther || error.problem() == null && reply.status() >= 500) {
      afterForeign(node, reply, isOther ? "about another id" : NOT_JSON);
      return 0;
    }
    if (reply.status() == 429 || error.problem() != null && error.problem().retryable()) {
      return afterNoEffect(node, reply, error.code());
    }
    if (reply.status() >= 500) {
      isUnsure = true;
      if (++faults < FAULTS_MAX && canRepeat()) {
        return 0;
      }
      throw request.writes() ? givenUp() : error;
    }
    if (!request.writes() || !isUnsure || error.isRecorded()) {
      throw error;
    }
    // This rejection says nothing about the earlier attempt. Another node may still have the recorded outcome.
    if (++rejections >= REJECTIONS_MAX) {
      throw givenUp();
    }
    return 0;
  }

  private long afterNoEffect(Node node, Reply reply, String code) {
    String retryAfter = reply.header("Retry-After");
    long pauseMs = retryAfter != null && retryAfter.matches("\\d{1,6}") ? 1000 * Long.parseLong(retryAfter) : 0;
    // Every data centre applies every write, so another node does not help against overload of the cluster.
    if ("overloaded".equals(code) && reply.header("Admission-Level") != null) {
      stayAt = node;
      return pauseMs;
    }
    if ("unavailable".equals(code) || "access_not_confirmed".equals(code)) {
      node.failed();
    }
    return tried.containsAll(transport.nodes.all) ? pauseMs : 0;
  }
}
