package io.paxledger;

import io.paxledger.model.AuditReport;
import io.paxledger.model.Reconciliation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A client of all data centres of one cluster. Keep one for the life of your process. Threads can share it.
 *
 * <p>A call retries under one id and fails over. It returns its result, or throws a {@link DeclinedException}, {@link RejectedException},
 * {@link OutcomeUnknownException} or {@link NotDoneException}. An interrupt ends a call with one of the last two.
 */
public final class Client extends ClientOperations implements AutoCloseable {
  private Client(Builder settings) {
    super(new Transport(settings));
  }

  public static Builder builder() {
    return new Builder();
  }

  /** See {@link Builder#fromEnv}. */
  public static Client fromEnv() {
    return builder().fromEnv().build();
  }

  public Ledger ledger(String name) {
    return new Ledger(transport, name);
  }

  /** Returns the ledger that PAXLEDGER_LEDGER names, or else main. */
  public Ledger ledger() {
    return ledger(variable("PAXLEDGER_LEDGER").orElse("main"));
  }

  /** Returns the job when it is done. Throws a {@link JobException} if it fails, or does not end in time. */
  public AuditReport waitForAudit(String jobId, Duration timeout) {
    return Jobs.await(jobId, timeout, this::readAuditReport, AuditReport::status, AuditReport::failure);
  }

  /** Returns the job when it is done. Throws a {@link JobException} if it fails, or does not end in time. */
  public Reconciliation waitForReconciliation(String jobId, Duration timeout) {
    return Jobs.await(jobId, timeout, this::readReconciliation, Reconciliation::status, Reconciliation::failure);
  }

  /** Returns the configured endpoints and those that were discovered. */
  public List<String> endpoints() {
    return transport.nodes.all.stream().map(node -> node.origin).toList();
  }

  /** Calls make no further attempt. */
  @Override
  public void close() {
    transport.isClosed = true;
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).map(String::strip).filter(value -> !value.isEmpty());
  }

  /** The settings of a client. Only the endpoints are required. */
  public static final class Builder {
    List<String> endpoints = List.of();
    Supplier<String> token = () -> null;
    SSLContext tls;
    String dataCentre;
    ForwardProxy proxy;
    boolean isStrict;
    boolean combines;
    boolean discovers = true;
    boolean hedges = true;
    Duration timeout;
    Duration attemptTimeout = Duration.ofSeconds(5);
    Duration connectTimeout = Duration.ofSeconds(2);

    private Builder() {
    }

    /** Reads PAXLEDGER_ENDPOINTS, PAXLEDGER_CA, PAXLEDGER_PROXY, and PAXLEDGER_API_KEY or PAXLEDGER_API_KEY_FILE. */
    public Builder fromEnv() {
      endpoints(variable("PAXLEDGER_ENDPOINTS")
          .orElseThrow(() -> new IllegalStateException("PAXLEDGER_ENDPOINTS is not set. Set it to the cluster's URLs, separated by commas"))
          .split(","));
      variable("PAXLEDGER_CA").map(Path::of).ifPresent(this::caFile);
      variable("PAXLEDGER_PROXY").ifPresent(this::proxy);
      variable("PAXLEDGER_API_KEY").or(() -> variable("PAXLEDGER_API_KEY_FILE").map(Builder::readKey)).ifPresent(this::token);
      return this;
    }

    /** URLs such as https://db1.example:7101, the nearest first. */
    public Builder endpoints(String... urls) {
      endpoints = List.of(urls);
      return this;
    }

    /** An API key or a JWT. */
    public Builder token(String value) {
      return token(() -> value);
    }

    /** For tokens that expire. It is called before each attempt. */
    public Builder token(Supplier<String> current) {
      token = current;
      return this;
    }

    /** Trusts only the CA certificates in this PEM file. By default, those of the JDK are trusted. */
    public Builder caFile(Path pem) {
      try (InputStream in = Files.newInputStream(pem)) {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        for (Certificate certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
          trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
        }
        if (trusted.size() == 0) {
          throw new CertificateException("the file is empty");
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        tls = SSLContext.getInstance("TLS");
        tls.init(null, managers.getTrustManagers(), null);
        return this;
      } catch (IOException | GeneralSecurityException e) {
        throw new IllegalArgumentException("cannot read a certificate in PEM format from " + pem + ": " + e, e);
      }
    }

    /** Replaces {@link #caFile}, for example to add a client certificate. */
    public Builder sslContext(SSLContext context) {
      tls = context;
      return this;
    }

    /** The nodes of this data centre are used while they work. */
    public Builder dataCentre(String name) {
      dataCentre = name;
      return this;
    }

    /** Whether to also use the endpoints that the cluster lists. Turn it off behind a load balancer. */
    public Builder discover(boolean value) {
      discovers = value;
      return this;
    }

    /** For a call with all its attempts. By default 30 s, plus 1 s for each 64 KiB of the request body. The last attempt may end a second later. */
    public Builder timeout(Duration value) {
      timeout = value;
      return this;
    }

    /** For one attempt; 5 s by default. An attempt gets 1 s more for each 64 KiB of the request body. */
    public Builder attemptTimeout(Duration value) {
      attemptTimeout = value;
      return this;
    }

    /** For opening a connection; 2 s by default. */
    public Builder connectTimeout(Duration value) {
      connectTimeout = value;
      return this;
    }

    /** A forward proxy, as http://USER:PASSWORD@HOST:PORT. */
    public Builder proxy(String url) {
      proxy = new ForwardProxy(url);
      return this;
    }

    /** Whether payments that are ready at the same moment share an HTTP request. Each keeps its own result. */
    public Builder combine(boolean value) {
      combines = value;
      return this;
    }

    /** Also sends a call to a second endpoint if the first is late or silent. It is on by default. */
    public Builder hedge(boolean value) {
      hedges = value;
      return this;
    }

    /** Whether a call throws if its id is set to null, or if a capture or refund has an empty map of transfers. */
    public Builder strict(boolean value) {
      isStrict = value;
      return this;
    }

    public Client build() {
      return new Client(this);
    }

    private static String readKey(String file) {
      try {
        // A key is ASCII, so this also reads UTF-16, with or without a byte order mark.
        return Files.readString(Path.of(file), StandardCharsets.ISO_8859_1).replaceAll("^[\\xef\\xbb\\xbf\\xfe\\xff]+|\\x00", "").strip();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read PAXLEDGER_API_KEY_FILE", e);
      }
    }
  }
}
