package io.paxledger;

import io.paxledger.model.EndpointList;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;

/** What all calls of one client share: its connections, what it knows about the nodes, and its budget for retries. */
final class Transport {
  final Nodes nodes;
  final RetryBudget budget = new RetryBudget(500, 50, 0.1);
  final Pace pace = new Pace();
  final ExecutorService threads = Executors.newCachedThreadPool(Transport::newThread);
  final boolean hedges;
  /** Null for the default, which depends on the size of the request. */
  final Duration timeout;
  final long attemptTimeoutMs;
  final boolean isStrict;
  volatile boolean isClosed;
  private final HttpClient http;
  private final Supplier<String> token;
  private final boolean discovers;
  private final ForwardProxy proxy;
  private final Combiner combiner;

  /** One HTTP request. The timeout is for the whole response; with a sink, which takes the body of a 200, it is for each piece. */
  record Exchange(String method, String target, Map<String, String> headers, byte[] content, long timeoutMs, OutputStream sink) {
  }

  Transport(Client.Builder settings) {
    nodes = new Nodes(settings.endpoints, settings.dataCentre);
    timeout = settings.timeout;
    attemptTimeoutMs = settings.attemptTimeout.toMillis();
    token = settings.token;
    isStrict = settings.isStrict;
    hedges = settings.hedges;
    proxy = settings.proxy;
    combiner = new Combiner(settings.combines);
    // The nodes' own addresses would bypass a gateway.
    discovers = settings.discovers && nodes.all.stream().allMatch(node -> URI.create(node.origin).getPath().isEmpty());
    // It neither follows redirects nor repeats a write, unless the system property jdk.httpclient.enableAllMethodRetry is set.
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(settings.connectTimeout);
    if (proxy != null) {
      builder.proxy(proxy.selector);
    }
    http = (settings.tls == null ? builder : builder.sslContext(settings.tls)).build();
  }

  static long nowMs() {
    return Math.floorDiv(System.nanoTime(), 1_000_000);
  }

  Reply send(Node to, Exchange exchange) throws Silence {
    return send(to, build(to, exchange), exchange);
  }

  /** Makes the exchange, and notes what the response says about the node. */
  Reply send(Node to, HttpRequest request, Exchange exchange) throws Silence {
    Reply reply;
    try {
      reply = combiner.roundTrip(to, request, exchange, this);
    } catch (Silence silence) {
      to.hasBadCertificate = !silence.sent && isCausedBy(silence, CertificateException.class);
      if (!Thread.currentThread().isInterrupted()) {
        to.failed();
      }
      throw silence;
    }
    to.hasBadCertificate = false;
    to.heardAtMs = nowMs();
    if ("true".equals(reply.header("Door-Closing"))) {
      to.failed();
    } else if (reply.status() < 300 && !reply.isHtml()) {
      to.succeeded();
    }
    // These two are never shed, so they do not show the cutoff.
    if (!"/readyz".equals(exchange.target()) && !"/v1/endpoints".equals(exchange.target())) {
      budget.onResponse();
      to.noteCutoff(reply.header("Admission-Level"));
    }
    if (discovers && nodes.takeDiscovery(reply.header("Doors-Version"))) {
      threads.execute(() -> discover(to));
    }
    return reply;
  }

  void probeFailedNodes() {
    for (Node node : nodes.all) {
      if (node.takeProbe()) {
        threads.execute(() -> {
          getOrNull(node, "/readyz", 1000);
          node.endProbe();
        });
      }
    }
  }

  /** Probes a node that is in use. A gateway may have no /readyz, so only silence and 503 count. */
  void check(Node node) {
    threads.execute(() -> {
      Reply reply = getOrNull(node, "/readyz", 500);
      if (reply != null && reply.status() == 503) {
        node.failed();
      }
    });
  }

  private void discover(Node at) {
    Reply reply = getOrNull(at, "/v1/endpoints", 5000);
    EndpointList list = reply == null || reply.status() != 200 ? null : Json.readOrNull(reply.content(), Json.type(EndpointList.class));
    nodes.endDiscovery(list, list != null || reply == null || reply.status() >= 500 ? 500 : 30_000);
  }

  private Reply getOrNull(Node at, String target, long withinMs) {
    try {
      return send(at, new Exchange("GET", target, Map.of(), null, withinMs, null));
    } catch (Silence e) {
      return null;
    }
  }

  private static Thread newThread(Runnable work) {
    Thread thread = new Thread(work, "paxledger");
    thread.setDaemon(true);
    return thread;
  }

  HttpRequest build(Node to, Exchange exchange) throws Silence {
    // An exception from here would hide that an earlier attempt may have been booked.
    try {
      HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(to.origin + exchange.target())).method(exchange.method(),
          exchange.content() == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofByteArray(exchange.content()));
      String current = token.get();
      if (current != null && !current.matches("[!-~]+")) {
        throw new IllegalArgumentException("the token is empty, or has a character that a header cannot have");
      }
      if (current != null) {
        request.setHeader("Authorization", "Bearer " + current);
      }
      if (nodes.booksId != null) {
        request.setHeader("Books-Id", nodes.booksId);
      }
      if (proxy != null && proxy.authorization != null) {
        request.setHeader("Proxy-Authorization", proxy.authorization);
      }
      request.setHeader("User-Agent", "paxledger-java/" + Routes.VERSION);
      exchange.headers().forEach(request::setHeader);
      return request.build();
    } catch (RuntimeException e) {
      throw new Silence("the request cannot be sent: " + e.getMessage(), e, false, false);
    }
  }

  Reply roundTrip(Node to, HttpRequest request, Exchange exchange) throws Silence {
    long deadlineMs = nowMs() + exchange.timeoutMs();
    CompletableFuture<HttpResponse<Flow.Publisher<List<ByteBuffer>>>> pending = http.sendAsync(request, HttpResponse.BodyHandlers.ofPublisher());
    Body body = new Body();
    boolean hasHead = false;
    boolean streams = false;
    try {
      HttpResponse<Flow.Publisher<List<ByteBuffer>>> response = pending.get(exchange.timeoutMs(), TimeUnit.MILLISECONDS);
      if (response.body() == null) { // The JDK returns a proxy's 407 like this.
        throw new ConnectException("the proxy responded with " + response.statusCode());
      }
      hasHead = true;
      Reply head = new Reply(response.statusCode(), response.headers(), null);
      streams = exchange.sink() != null && head.isFromNode() && !head.isHtml();
      response.body().subscribe(body);
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      while (body.copyPiece(streams ? exchange.sink() : content, deadlineMs - nowMs())) {
        deadlineMs = streams ? nowMs() + exchange.timeoutMs() : deadlineMs;
      }
      return new Reply(response.statusCode(), response.headers(), content.toByteArray());
    } catch (ExecutionException | IOException | TimeoutException | InterruptedException e) {
      pending.cancel(true);
      body.subscription.thenAccept(Flow.Subscription::cancel);
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
      boolean isUnsent = !hasHead
          && (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException || cause instanceof SSLHandshakeException
              || String.valueOf(cause.getMessage()).startsWith("Tunnel failed"));
      throw new Silence(to.origin + ": " + (e instanceof TimeoutException ? "no response in time" : cause), cause, !isUnsent, streams);
    }
  }

  private static boolean isCausedBy(Throwable error, Class<?> type) {
    return error != null && (type.isInstance(error) || isCausedBy(error.getCause(), type));
  }

  /** Hands a body to the calling thread piece by piece. The JDK's own readers have no timeout. */
  private static final class Body implements Flow.Subscriber<List<ByteBuffer>> {
    private static final Object END = new Object();

    final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final BlockingQueue<Object> signals = new LinkedBlockingQueue<>();

    /** Returns false at the end. */
    boolean copyPiece(OutputStream out, long withinMs) throws ExecutionException, IOException, TimeoutException, InterruptedException {
      Object signal = signals.poll(withinMs, TimeUnit.MILLISECONDS);
      if (signal == null) {
        throw new TimeoutException();
      }
      if (signal instanceof Throwable error) {
        throw new ExecutionException(error);
      }
      if (signal instanceof ByteBuffer[] buffers) {
        for (ByteBuffer buffer : buffers) {
          byte[] bytes = new byte[buffer.remaining()];
          buffer.get(bytes);
          out.write(bytes);
        }
        subscription.get().request(1);
      }
      return signal != END;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
      subscription.complete(given);
      given.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
      signals.add(buffers.toArray(new ByteBuffer[0]));
    }

    @Override
    public void onError(Throwable error) {
      signals.add(error);
    }

    @Override
    public void onComplete() {
      signals.add(END);
    }
  }
}
