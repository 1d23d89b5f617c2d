package io.paxledger;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import io.paxledger.Transport.Exchange;
import java.io.OutputStream;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lets concurrent payments share an HTTP request (docs/reference/combined-requests.md). Retries stay with each call. */
final class Combiner {
  private static final int PARTS_MAX = 64;
  private static final int BODY_BYTES_MAX = 8 << 10;
  private static final Pattern TARGET = Pattern.compile("/v1/ledgers/[^/?]+/(transfers|transactions)");
  /** The other headers go on the combined request, so calls are combined only if they agree on them. */
  private static final Pattern PART_HEADER =
      Pattern.compile("(?i)consistency-token|content-type|idempotency-key|request-id|request-timeout-ms|sandbox-outcome|traceparent|tracestate");
  private static final Pattern HEAD = Pattern.compile("(?s)HTTP/1\\.1 (\\d{3})[^\r]*\r\n(.*?)\r\n\r\n");

  private final Map<HttpRequest, List<Part>> groups = new HashMap<>();
  private volatile boolean isOn;

  /** The text has one character for each byte. An outcome of null means that the caller must send its request alone. */
  private record Part(String text, long timeoutMs, CompletableFuture<Reply> outcome) {
  }

  Combiner(boolean isOn) {
    this.isOn = isOn;
  }

  /** Uses a combined request if other calls are ready at the same moment. */
  Reply roundTrip(Node to, HttpRequest request, Exchange exchange, Transport transport) throws Silence {
    boolean fits = isOn && exchange.content() != null && exchange.content().length <= BODY_BYTES_MAX && TARGET.matcher(exchange.target()).matches();
    try {
      Reply reply = fits ? join(to, request, exchange, transport).get(exchange.timeoutMs(), TimeUnit.MILLISECONDS) : null;
      return reply == null ? transport.roundTrip(to, request, exchange) : reply;
    } catch (ExecutionException e) {
      throw (Silence) e.getCause();
    } catch (TimeoutException | InterruptedException e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new Silence(to.origin + ": no response in time", e, true, false);
    }
  }

  /** The first caller of a group lets the threads that are ready run, and then sends the group. */
  private CompletableFuture<Reply> join(Node to, HttpRequest request, Exchange exchange, Transport transport) {
    String headers = request.headers().map().entrySet().stream().filter(one -> PART_HEADER.matcher(one.getKey()).matches())
        .map(one -> one.getKey() + ": " + one.getValue().get(0) + "\r\n").collect(Collectors.joining());
    Part own = new Part("POST " + exchange.target() + " HTTP/1.1\r\nHost: part\r\n" + headers + "Content-Length: " + exchange.content().length
        + "\r\n\r\n" + new String(exchange.content(), ISO_8859_1), exchange.timeoutMs(), new CompletableFuture<>());
    // Requests are equal if their method, URI and headers are.
    HttpRequest outer = HttpRequest.newBuilder(request, (name, value) -> !PART_HEADER.matcher(name).matches()).build();
    List<Part> group;
    synchronized (groups) {
      group = groups.computeIfAbsent(outer, key -> new ArrayList<>());
      group.add(own);
      if (group.size() > 1) {
        return own.outcome();
      }
    }
    Thread.yield();
    synchronized (groups) {
      groups.remove(outer);
    }
    if (group.size() == 1) {
      return CompletableFuture.completedFuture(null);
    }
    for (int at = 0; at < group.size(); at += PARTS_MAX) {
      List<Part> parts = group.subList(at, Math.min(at + PARTS_MAX, group.size()));
      transport.threads.execute(() -> send(to, outer, parts, transport));
    }
    return own.outcome();
  }

  private void send(Node to, HttpRequest outer, List<Part> parts, Transport transport) {
    HttpRequest request = HttpRequest.newBuilder(outer, (name, value) -> true).header("Content-Type", "application/http")
        .POST(HttpRequest.BodyPublishers.ofString(parts.stream().map(Part::text).collect(Collectors.joining()), ISO_8859_1)).build();
    long timeoutMs = parts.stream().mapToLong(Part::timeoutMs).max().orElseThrow();
    Responses responses = new Responses(parts);
    Silence silence;
    try {
      Reply reply = transport.roundTrip(to, request, new Exchange("POST", "", Map.of(), null, timeoutMs, responses));
      boolean isUnsupported = rejectsCombining(reply);
      if (isUnsupported) {
        isOn = false;
      }
      if (reply.status() >= 300) {
        parts.forEach(part -> part.outcome().complete(isUnsupported ? null : reply));
        return;
      }
      responses.write(reply.content(), 0, reply.content().length); // not empty if a proxy dropped Request-Id
      silence = new Silence("the combined response has no part for this call", null, true, false);
    } catch (Silence e) {
      silence = new Silence(e.getMessage(), e.getCause(), e.sent, false);
    }
    for (Part part : parts) {
      part.outcome().completeExceptionally(silence);
    }
  }

  /** Returns whether an older server, a proxy or a firewall rejected the combined request, and so processed no part. */
  private static boolean rejectsCombining(Reply reply) {
    if (reply.status() / 100 != 4) {
      return false;
    }
    JsonNode document = Json.readOrNull(reply.content(), Json.TREE);
    boolean isFromApi = document != null && document.path("type").asText().startsWith("urn:paxledger:problem:");
    return reply.status() == 413 || reply.status() == 415 || !isFromApi;
  }

  /** Ends each part as soon as its response has been written here. */
  private static final class Responses extends OutputStream {
    private final List<Part> parts;
    private final StringBuilder unparsed = new StringBuilder();

    Responses(List<Part> parts) {
      this.parts = parts;
    }

    @Override
    public void write(int one) {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] piece, int offset, int length) {
      unparsed.append(new String(piece, offset, length, ISO_8859_1));
      for (Matcher head = HEAD.matcher(unparsed); head.lookingAt(); head.reset()) {
        Map<String, List<String>> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        head.group(2).lines().map(line -> line.split(":", 2)).filter(field -> field.length == 2 && !field[0].isBlank())
            .forEach(field -> fields.put(field[0].trim(), List.of(field[1])));
        HttpHeaders headers = HttpHeaders.of(fields, (name, value) -> true);
        int end = head.end() + number(headers, "Content-Length");
        int part = number(headers, "Part");
        if (end < head.end() || end > unparsed.length() || part < 0 || part >= parts.size()) {
          return;
        }
        byte[] content = unparsed.substring(head.end(), end).getBytes(ISO_8859_1);
        parts.get(part).outcome().complete(new Reply(Integer.parseInt(head.group(1)), headers, content));
        unparsed.delete(0, end);
      }
    }

    private static int number(HttpHeaders headers, String name) {
      return headers.firstValue(name).filter(text -> text.matches("\\d{1,8}")).map(Integer::parseInt).orElse(-1);
    }
  }
}
