package io.skep.plans.provider.install;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads from registries and network mirrors, and retries what may be transient. Every request, also after a redirect, uses
 * HTTPS or stays on loopback, and none goes to Terraform's registry. A token never follows a redirect to another server.
 */
final class RegistryClient {

    /** A URL, and the host whose token is sent with the request. That is empty for a public file. */
    record Link(URI url, String tokenHost) {
        /** Returns the directory that an environment variable names, with the token of its own host. */
        static Link ofMirror(String variable, String text) {
            String invalid = variable
                    + " must be a URL without a user or a query, such as https://mirror.example.com/terraform/.";
            try {
                URI url = new URI(text.endsWith("/") ? text : text + "/");
                if (url.getHost() == null || url.getUserInfo() != null || url.getQuery() != null) {
                    throw new UserError(invalid);
                }
                return new Link(url, url.getAuthority());
            } catch (URISyntaxException _) {
                throw new UserError(invalid);
            }
        }

        /** Returns the link that a document at this one refers to. It keeps the token only on the same server. */
        Link follow(String reference) {
            try {
                URI next = url.resolve(reference);
                return new Link(next, Objects.equals(next.getRawAuthority(), url.getRawAuthority()) ? tokenHost : "");
            } catch (IllegalArgumentException e) {
                throw new UserError(this + " refers to an invalid URL.");
            }
        }

        Link withToken(String host) {
            return new Link(url, host);
        }

        /** Leaves out the user and the query, which may hold credentials. */
        @Override
        public String toString() {
            return url.toString().replaceFirst("[?#].*", "").replaceFirst("//[^/]*@", "//");
        }
    }

    /** A JSON response, with the link after redirects. */
    record Answer(Link link, JsonNode json, HttpHeaders headers) {}

    private interface BodyReader<T> {
        T read(Link link, InputStream body, HttpHeaders headers) throws IOException, InterruptedException;
    }

    private static final RetryPolicy RETRIES =
            RetryPolicy.ofAttempts(3, Duration.ofSeconds(1)).exponential();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_REDIRECTS = 10;
    private static final int MAX_DOCUMENT_BYTES = 32 << 20;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    private final JdkHttpTransport transport = JdkHttpTransport.forCloud(Optional.empty());
    private final RegistryTokens tokens;
    private final Consumer<String> progress;
    private final RetryPolicy retries;
    private final Duration timeout;

    RegistryClient(Map<String, String> environment, Consumer<String> progress) {
        this(environment, progress, RETRIES, TIMEOUT);
    }

    /** The timeout limits each wait for the server, and not a whole download. */
    RegistryClient(Map<String, String> environment, Consumer<String> progress, RetryPolicy retries, Duration timeout) {
        this.tokens = new RegistryTokens(environment, progress);
        this.progress = progress;
        this.retries = retries;
        this.timeout = timeout;
    }

    static URI serverOf(String host) {
        return URI.create((isLoopback(host) ? "http://" : "https://") + host + "/");
    }

    private static boolean isLoopback(String authority) {
        return authority.matches("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?");
    }

    /** Refuses a link that must not be requested. */
    static void check(Link link) {
        String host = Objects.toString(link.url().getHost(), "");
        String scheme = link.url().getScheme();
        if (host.replaceFirst("\\.$", "").equalsIgnoreCase(ProviderSource.TERRAFORM_HOST)) {
            throw new UserError(
                    "Refusing to request " + link + ": that registry's terms allow only Terraform to use it.");
        }
        if (host.isEmpty() || !("https".equalsIgnoreCase(scheme) || ("http".equals(scheme) && isLoopback(host)))) {
            throw new UserError("Refusing to request " + link
                    + ": providers and modules need an https:// URL, except on loopback.");
        }
    }

    /** Returns the directory of an API that a server offers, through Terraform's service discovery. */
    Optional<Link> service(Link server, String name) throws IOException {
        return json(server.follow(".well-known/terraform.json"))
                .filter(answer -> answer.json().path(name).isString())
                .map(answer ->
                        answer.link().follow(answer.json().path(name).asString().replaceFirst("/?$", "/")))
                // As in Terraform, a host's token is for its API, wherever that is.
                .map(api -> api.withToken(server.tokenHost()));
    }

    /** Returns a JSON document, or empty if the server has none. */
    Optional<Answer> json(Link link) throws IOException {
        return get(link, (last, body, headers) -> {
            try {
                return new Answer(last, JsonMapper.shared().readTree(document(last, body)), headers);
            } catch (JacksonException e) {
                throw new UserError(last + " did not return JSON. Check that it is a registry or mirror.", e);
            }
        });
    }

    /** Returns a small file, or empty if the server has none. */
    Optional<byte[]> bytes(Link link) throws IOException {
        return get(link, (last, body, _) -> document(last, body));
    }

    /** Streams a file to disk, and reports the progress of a large one. */
    Path download(Link link, Path target) throws IOException {
        return get(link, (_, body, headers) -> {
                    long size = headers.firstValueAsLong("Content-Length").orElse(0);
                    long step = Math.max(size > 0 ? size / 10 : 50 << 20, 5 << 20);
                    try (OutputStream file = Files.newOutputStream(target)) {
                        long received = 0;
                        for (byte[] chunk = next(body); chunk.length > 0; chunk = next(body)) {
                            file.write(chunk);
                            received += chunk.length;
                            if (received % step < chunk.length) {
                                progress.accept("Downloaded " + (received >> 20)
                                        + (size > 0 ? " of " + (size >> 20) : "") + " MiB");
                            }
                        }
                    }
                    return target;
                })
                .orElseThrow(() -> new UserError("Cannot download " + link + ": the server has no such file."));
    }

    private byte[] document(Link link, InputStream body) throws IOException, InterruptedException {
        ByteArrayOutputStream document = new ByteArrayOutputStream();
        for (byte[] chunk = next(body); chunk.length > 0; chunk = next(body)) {
            document.write(chunk);
            if (document.size() > MAX_DOCUMENT_BYTES) {
                throw new UserError(link + " is larger than the limit of " + (MAX_DOCUMENT_BYTES >> 20) + " MiB.");
            }
        }
        return document.toByteArray();
    }

    /** Reads on another thread, because the HTTP client has no timeout for a body that stalls. */
    private byte[] next(InputStream body) throws IOException, InterruptedException {
        FutureTask<byte[]> read = new FutureTask<>(() -> body.readNBytes(1 << 16));
        Thread.startVirtualThread(read);
        try {
            return read.get(TimeLimits.scale(timeout).toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("no more data arrived " + TimeLimits.within(timeout), e);
        } catch (ExecutionException e) {
            throw new IOException("the connection ended before the download was complete", e);
        } finally {
            read.cancel(true);
        }
    }

    private <T> Optional<T> get(Link link, BodyReader<T> reader) throws IOException {
        Backoff backoff = retries.start();
        try {
            while (true) {
                try {
                    return attempt(link, reader, MAX_REDIRECTS);
                } catch (IOException e) {
                    if (Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                            .anyMatch(CertificateException.class::isInstance)) {
                        throw new UserError(
                                "Cannot verify the TLS certificate of " + link + ": " + e.getMessage(),
                                e,
                                NextStep.manual("To trust a private certificate authority, see"
                                        + " docs/guides/providers.md#private-registries."));
                    }
                    String failure = "Cannot download " + link + ": "
                            + (e instanceof ConnectException ? "the server is unreachable" : e.getMessage()) + ".";
                    if (backoff.isExhausted()) {
                        throw new UserError(failure, e, NextStep.skep("init"));
                    }
                    progress.accept(failure + " Retrying...");
                    backoff.awaitNext();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private <T> Optional<T> attempt(Link link, BodyReader<T> reader, int redirectsLeft)
            throws IOException, InterruptedException {
        check(link);
        HttpRequest.Builder request = HttpRequest.newBuilder(link.url()).timeout(TimeLimits.scale(timeout));
        Optional<String> token = link.tokenHost().isEmpty() ? Optional.empty() : tokens.of(link.tokenHost());
        token.ifPresent(value -> request.header("Authorization", "Bearer " + value));
        HttpResponse<InputStream> response = transport.send(request.build(), BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            int status = response.statusCode();
            Optional<String> location = response.headers().firstValue("Location");
            if (REDIRECTS.contains(status) && location.isPresent() && redirectsLeft > 0) {
                return attempt(link.follow(location.get()), reader, redirectsLeft - 1);
            }
            if (status == 200 || status == 204) {
                return Optional.of(reader.read(link, body, response.headers()));
            }
            if (status == 404) {
                return Optional.empty();
            }
            if (HttpTransport.isTransient(status)) {
                throw new IOException("the server returned HTTP " + status);
            }
            String refusal =
                    link + " returned HTTP " + status + (redirectsLeft > 0 ? "." : " after too many redirects.");
            throw (status == 401 || status == 403) && !link.tokenHost().isEmpty()
                    ? new UserError(
                            refusal + (token.isPresent() ? " It refused the token." : " No token was sent."),
                            NextStep.manual("Set " + RegistryTokens.variable(link.tokenHost()) + " to a valid token."))
                    : new UserError(refusal);
        }
    }
}
