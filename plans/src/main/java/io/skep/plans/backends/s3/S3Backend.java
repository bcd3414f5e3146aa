package io.skep.plans.backends.s3;

import io.skep.plans.apply.Pace;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Stores a state in an S3 bucket. Entries are created by {@code PUT} with {@code If-None-Match: *}. Before creating the
 * first entry, this class checks that the server honors that header, because otherwise two processes could both acquire
 * the lock.
 */
public final class S3Backend implements RemoteBackend {
    private static final int AT_ONCE = 8;
    private static final String PROBE = "conditional-writes";

    private final S3Settings settings;
    private final SignatureV4 signature;
    private final HttpTransport transport;
    private final Pace pace;
    private boolean tried;

    S3Backend(S3Settings settings, S3Credentials credentials, HttpTransport transport, Pace pace) {
        this.settings = settings;
        this.signature = new SignatureV4(credentials, settings.region());
        this.transport = transport;
        this.pace = pace;
    }

    @Override
    public String place() {
        return "s3://" + settings.bucket() + "/" + settings.prefix();
    }

    @Override
    public boolean add(String name, byte[] content) throws IOException {
        tryConditions();
        return create(name, content);
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        HttpResponse<byte[]> answer = answer("GET", settings.key(name), new TreeMap<>(), Map.of(), new byte[0]);
        return switch (answer.statusCode()) {
            case 200 -> Optional.of(answer.body());
            case 404 -> {
                refuseMissingBucket(answer);
                yield Optional.empty();
            }
            default -> throw failure("GET", answer);
        };
    }

    @Override
    public SortedMap<String, byte[]> readAll(String beginning) throws IOException {
        SortedMap<String, Future<Optional<byte[]>>> asked = new TreeMap<>();
        SortedMap<String, byte[]> all = new TreeMap<>();
        try (ExecutorService several =
                Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
            for (String name : names(beginning)) {
                Callable<Optional<byte[]>> reading = () -> read(name);
                asked.put(name, several.submit(reading));
            }
            for (Map.Entry<String, Future<Optional<byte[]>>> each : asked.entrySet()) {
                each.getValue().get().ifPresent(content -> all.put(each.getKey(), content));
            }
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException unreachable ? unreachable : new IOException(failed);
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", never);
        }
        return all;
    }

    @Override
    public SortedSet<String> names(String beginning) throws IOException {
        TreeSet<String> names = new TreeSet<>();
        Optional<String> further = Optional.empty();
        do {
            TreeMap<String, String> query = new TreeMap<>(Map.of("list-type", "2", "prefix", settings.key(beginning)));
            further.ifPresent(token -> query.put("continuation-token", token));
            HttpResponse<byte[]> answer = answer("GET", "", query, Map.of(), new byte[0]);
            if (answer.statusCode() != 200) {
                refuseMissingBucket(answer);
                throw failure("LIST", answer);
            }
            S3Listing listing = S3Listing.read(answer.body());
            listing.keys()
                    .forEach(key -> names.add(key.substring(settings.key("").length())));
            further = listing.further();
        } while (further.isPresent());
        names.remove(PROBE);
        return names;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        HttpResponse<byte[]> answer = answer("PUT", settings.key(name), new TreeMap<>(), Map.of(), content);
        if (answer.statusCode() != 200) {
            throw failure("PUT", answer);
        }
    }

    @Override
    public void remove(Collection<String> names) throws IOException {
        for (String name : names) {
            HttpResponse<byte[]> answer = answer("DELETE", settings.key(name), new TreeMap<>(), Map.of(), new byte[0]);
            if (answer.statusCode() != 204 && answer.statusCode() != 200 && answer.statusCode() != 404) {
                throw failure("DELETE", answer);
            }
        }
    }

    /** Leaves objects in subdirectories, because another state's key may be nested under this one's. */
    @Override
    public void clear() throws IOException {
        remove(names("").stream()
                .filter(name -> name.matches("[^/]+(/\\d{9})?"))
                .toList());
        remove(List.of(PROBE));
    }

    /**
     * Creates an object unless it exists. S3 responds with 409 to one of two concurrent creations, which leaves the
     * winner unknown.
     */
    private boolean create(String name, byte[] content) throws IOException {
        HttpResponse<byte[]> answer =
                answer("PUT", settings.key(name), new TreeMap<>(), Map.of("if-none-match", "*"), content);
        return switch (answer.statusCode()) {
            case 200 -> true;
            case 412 -> false;
            case 409 -> throw new IOException("two requests tried to create the same object at the same time");
            default -> throw failure("PUT", answer);
        };
    }

    private synchronized void tryConditions() throws IOException {
        if (tried) {
            return;
        }
        byte[] text =
                "Written by skep to see whether this place keeps to If-None-Match.\n".getBytes(StandardCharsets.UTF_8);
        boolean first = create(PROBE, text);
        boolean second = create(PROBE, text);
        if (first && second) {
            throw new UserError(
                    "The S3 server for " + place() + " ignores If-None-Match, so two processes could change the state" + " at the same time. Use a server that supports it, or store the state in PostgreSQL.");
        }
        tried = true;
    }

    private HttpResponse<byte[]> answer(
            String method, String key, SortedMap<String, String> query, Map<String, String> headers, byte[] body)
            throws IOException {
        URI address = settings.address();
        String path = SignatureV4.path(settings.bucketPath() + "/" + key);
        TreeMap<String, String> signed = new TreeMap<>(headers);
        signed.put("host", address.getRawAuthority());
        Map<String, String> sent = new TreeMap<>(headers);
        sent.putAll(signature.headers(method, path, query, signed, body, pace.now()));
        String text = address.getScheme() + "://" + address.getRawAuthority() + path
                + (query.isEmpty() ? "" : "?" + SignatureV4.query(query));
        return transport.send(method, URI.create(text), sent, body);
    }

    private void refuseMissingBucket(HttpResponse<byte[]> answer) {
        if (S3Listing.code(answer.body()).equals("NoSuchBucket")) {
            throw new UserError("The bucket " + settings.bucket() + " does not exist. Create it with versioning disabled, then run" + " the command again.");
        }
    }

    private IOException failure(String method, HttpResponse<byte[]> answer) {
        String code = S3Listing.code(answer.body());
        String told = method + " returned HTTP " + answer.statusCode() + (code.isEmpty() ? "" : " " + code);
        if (HttpTransport.isTransient(answer.statusCode())) {
            return new IOException(told);
        }
        refuseMissingBucket(answer);
        throw new UserError(
                "The S3 server for " + place() + " rejected the request: " + told + ". Check the credentials, the region and the bucket policy. skep needs permission to list," + " read, write and delete objects.");
    }
}
