package io.paxledger;

import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request, from the arguments of a generated method to its bytes. */
final class Request {
  /** A multiple of the usual numbers of shards. */
  private static final int HOMES = 960;
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
  private static final Pattern RESOURCES = Pattern.compile("/v1/ledgers/\\{ledger}/(accounts|transfers|transactions|approvals|webhooks)\\b");

  final Route route;
  final RequestOptions options;
  final Map<String, Object> query = new LinkedHashMap<>();
  /** What errors name, and what the priority under overload is computed from. */
  String id;
  /** Sent as Idempotency-Key. */
  String key;
  byte[] content;
  String contentType;
  /** Takes the body of a 200. */
  OutputStream sink;
  /** How long the server may hold the response back on purpose. */
  Duration waits = Duration.ZERO;
  /** An argument that has a meaning but is probably a mistake, or null. */
  String likelyMistake;
  private final String path;
  private final String idInPath;
  private final Object ledger;

  Request(Route route, RequestOptions options, Object... pathValues) {
    this.route = route;
    this.options = options;
    StringBuilder filled = new StringBuilder();
    Matcher placeholder = PLACEHOLDER.matcher(route.path());
    for (int i = 0; placeholder.find(); i++) {
      String value = Objects.toString(pathValues[i], "");
      if (value.isEmpty()) {
        throw new IllegalArgumentException(placeholder.group(1) + " is missing. Nothing was sent");
      }
      if (id == null && !"ledger".equals(placeholder.group(1))) {
        id = value;
      }
      // Proxies remove . and .. from a path, so the API has another spelling for these ids.
      placeholder.appendReplacement(filled, ".".equals(value) || "..".equals(value) ? "~" + value : encode(value));
    }
    idInPath = id;
    ledger = pathValues.length == 0 ? "" : pathValues[0];
    path = placeholder.appendTail(filled).toString();
    key = options.idempotencyKey;
    if (route.identity() == Route.Identity.HEADER) {
      key = key == null ? generatedId() : key;
      id = key;
    }
    if (options.isDryRun) {
      query.put("dry_run", true);
    }
  }

  /** Generates the id that all attempts share, unless the caller gave one. */
  Request body(Map<String, ?> given) {
    Map<String, Object> fields = new LinkedHashMap<>(given);
    boolean hasId = route.identity() == Route.Identity.ID;
    noteMistakes(fields);
    if (hasId || route.identity() == Route.Identity.REQUEST) {
      id = fields.computeIfAbsent(hasId ? "id" : "request", name -> key == null ? generatedId() + homeSuffix(given) : key).toString();
      key = hasId && id.matches("[!-~]+") ? id : null;
    }
    content = Json.write(fields);
    contentType = "application/json";
    return this;
  }

  /** Of a body or an item of a batch. */
  void noteMistakes(Map<String, ?> fields) {
    if (fields.containsKey("id") && fields.get("id") == null) {
      likelyMistake = "id is null. Set an id, or leave it out to get a new one";
    } else if (fields.get("transfers") instanceof Map<?, ?> legs && legs.isEmpty()) {
      likelyMistake = "transfers is empty, which means the full amount. If you want that, leave it out";
    }
  }

  /** Whether a response that names this id is about another request. */
  boolean isOther(String found) {
    boolean startsJob = route.identity() == Route.Identity.HEADER; // its response has the job's id
    return !startsJob && RESOURCES.matcher(route.path()).lookingAt() && isOtherId(found, route.identity() == Route.Identity.ID ? id : idInPath);
  }

  /** A leg, as in order~1, can stand for its transaction. */
  static boolean isOtherId(String found, String sent) {
    return found != null && sent != null && !(found + "~").startsWith(sent + "~") && !sent.startsWith(found + "~");
  }

  String generatedId() {
    if (options.isUnsure) {
      throw new IllegalArgumentException("unsure needs the id of the earlier call, which its exception has. A new id could pay twice");
    }
    return Ids.newId();
  }

  /** Puts a payment's id on the shard of its first debit account, so that no further shard takes part (ADR 0007). */
  String homeSuffix(Map<?, ?> fields) {
    if (fields.get("transfers") instanceof List<?> legs && !legs.isEmpty() && legs.get(0) instanceof Map<?, ?> first) {
      return homeSuffix(first);
    }
    if (!(fields.get("debit_account") instanceof String account)) {
      return "";
    }
    long home = Long.remainderUnsigned(Xxh64.hash(("\1" + ledger + "\0" + account).getBytes(StandardCharsets.UTF_8)), HOMES);
    return "@00" + Long.toString(home / 36, 36) + Long.toString(home % 36, 36);
  }

  Request upload(byte[] file) {
    content = file;
    contentType = "application/octet-stream";
    return this;
  }

  Request sink(OutputStream destination) {
    sink = destination;
    return this;
  }

  Request query(Map<String, ?> parameters) {
    query.putAll(parameters);
    return this;
  }

  boolean writes() {
    return route.writes() && !options.isDryRun;
  }

  String target() {
    StringJoiner pairs = new StringJoiner("&", "?", "").setEmptyValue("");
    query.forEach((name, value) -> addPairs(pairs, name, value));
    return path + pairs;
  }

  private static void addPairs(StringJoiner pairs, String name, Object value) {
    if (value instanceof Map<?, ?> map) {
      map.forEach((member, one) -> addPairs(pairs, name + "." + member, one));
    } else if (value instanceof List<?> list) {
      list.forEach(one -> addPairs(pairs, name, one));
    } else if (value != null) {
      pairs.add(encode(name) + "=" + encode(value.toString()));
    }
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
