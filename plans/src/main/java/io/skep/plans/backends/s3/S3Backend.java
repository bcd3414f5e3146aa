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
    private static final int MAX_CONCURRENT_READS = 8;
    private static final String PROBE_NAME = "conditional-writes";

    private final S3Settings settings;
    private final SignatureV4 signer;
    private final HttpTransport transport;
    private final Pace clock;
    private boolean conditionalWritesChecked;

    S3Backend(S3Settings settings, S3Credentials credentials, HttpTransport transport, Pace clock) {
        this.settings = settings;
        this.signer = new SignatureV4(credentials, settings.region());
        this.transport = transport;
        this.clock = clock;
    }

    @Override
    public String location() {
        return "s3://" + settings.bucket() + "/" + settings.prefix();
    }

    @Override
    public boolean create(String name, byte[] content) throws IOException {
        checkConditionalWrites();
        return putIfAbsent(name, content);
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        HttpResponse<byte[]> response = send("GET", settings.key(name), new TreeMap<>(), Map.of(), new byte[0]);
        return switch (response.statusCode()) {
            case 200 -> Optional.of(response.body());
            case 404 -> {
                throwIfBucketMissing(response);
                yield Optional.empty();
            }
            default -> throw failure("GET", response);
        };
    }

    @Override
    public SortedMap<String, byte[]> readAll(String prefix) throws IOException {
        SortedMap<String, Future<Optional<byte[]>>> pendingReads = new TreeMap<>();
        SortedMap<String, byte[]> entries = new TreeMap<>();
        try (ExecutorService executor = Executors.newFixedThreadPool(
                MAX_CONCURRENT_READS, Thread.ofVirtual().factory())) {
            for (String name : list(prefix)) {
                Callable<Optional<byte[]>> readTask = () -> read(name);
                pendingReads.put(name, executor.submit(readTask));
            }
            for (Map.Entry<String, Future<Optional<byte[]>>> entry : pendingReads.entrySet()) {
                entry.getValue().get().ifPresent(content -> entries.put(entry.getKey(), content));
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException ioException ? ioException : new IOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        return entries;
    }

    @Override
    public SortedSet<String> list(String prefix) throws IOException {
        TreeSet<String> names = new TreeSet<>();
        Optional<String> continuationToken = Optional.empty();
        do {
            TreeMap<String, String> query = new TreeMap<>(Map.of("list-type", "2", "prefix", settings.key(prefix)));
            continuationToken.ifPresent(token -> query.put("continuation-token", token));
            HttpResponse<byte[]> response = send("GET", "", query, Map.of(), new byte[0]);
            if (response.statusCode() != 200) {
                throwIfBucketMissing(response);
                throw failure("LIST", response);
            }
            S3Listing listing = S3Listing.parse(response.body());
            listing.keys()
                    .forEach(key -> names.add(key.substring(settings.key("").length())));
            continuationToken = listing.continuationToken();
        } while (continuationToken.isPresent());
        names.remove(PROBE_NAME);
        return names;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        HttpResponse<byte[]> response = send("PUT", settings.key(name), new TreeMap<>(), Map.of(), content);
        if (response.statusCode() != 200) {
            throw failure("PUT", response);
        }
    }

    @Override
    public void remove(Collection<String> names) throws IOException {
        for (String name : names) {
            HttpResponse<byte[]> response = send("DELETE", settings.key(name), new TreeMap<>(), Map.of(), new byte[0]);
            if (response.statusCode() != 204 && response.statusCode() != 200 && response.statusCode() != 404) {
                throw failure("DELETE", response);
            }
        }
    }

    /**
     * Removes this state's objects. Objects under a deeper prefix are kept, because they may belong to another state
     * whose key is nested under this one's.
     */
    @Override
    public void clear() throws IOException {
        remove(list("").stream().filter(name -> name.matches("[^/]+(/\\d{9})?")).toList());
        remove(List.of(PROBE_NAME));
    }

    /**
     * Creates an object unless it exists. S3 may respond with 409 when two requests create the same object at once.
     * That does not show which one succeeded, so it is thrown as a retryable failure.
     */
    private boolean putIfAbsent(String name, byte[] content) throws IOException {
        HttpResponse<byte[]> response =
                send("PUT", settings.key(name), new TreeMap<>(), Map.of("if-none-match", "*"), content);
        return switch (response.statusCode()) {
            case 200 -> true;
            case 412 -> false;
            case 409 -> throw new IOException("two requests tried to create the same object at the same time");
            default -> throw failure("PUT", response);
        };
    }

    private synchronized void checkConditionalWrites() throws IOException {
        if (conditionalWritesChecked) {
            return;
        }
        byte[] content =
                "Written by skep to see whether this place keeps to If-None-Match.\n".getBytes(StandardCharsets.UTF_8);
        boolean firstCreated = putIfAbsent(PROBE_NAME, content);
        boolean secondCreated = putIfAbsent(PROBE_NAME, content);
        if (firstCreated && secondCreated) {
            throw new UserError("The S3 server for " + location()
                    + " ignores If-None-Match, so two processes could change the state"
                    + " at the same time. Use a server that supports it, or store the state in PostgreSQL.");
        }
        conditionalWritesChecked = true;
    }

    private HttpResponse<byte[]> send(
            String method, String key, SortedMap<String, String> query, Map<String, String> headers, byte[] body)
            throws IOException {
        URI address = settings.address();
        String path = SignatureV4.canonicalPath(settings.bucketPath() + "/" + key);
        TreeMap<String, String> signedHeaders = new TreeMap<>(headers);
        signedHeaders.put("host", address.getRawAuthority());
        Map<String, String> requestHeaders = new TreeMap<>(headers);
        requestHeaders.putAll(signer.sign(method, path, query, signedHeaders, body, clock.now()));
        String url = address.getScheme() + "://" + address.getRawAuthority() + path
                + (query.isEmpty() ? "" : "?" + SignatureV4.canonicalQuery(query));
        return transport.send(method, URI.create(url), requestHeaders, body);
    }

    private void throwIfBucketMissing(HttpResponse<byte[]> response) {
        if (S3Listing.errorCode(response.body()).equals("NoSuchBucket")) {
            throw new UserError("The bucket " + settings.bucket()
                    + " does not exist. Create it with versioning disabled, then run" + " the command again.");
        }
    }

    private IOException failure(String method, HttpResponse<byte[]> response) {
        String code = S3Listing.errorCode(response.body());
        String message = method + " returned HTTP " + response.statusCode() + (code.isEmpty() ? "" : " " + code);
        if (HttpTransport.isTransient(response.statusCode())) {
            return new IOException(message);
        }
        throwIfBucketMissing(response);
        throw new UserError("The S3 server for " + location() + " rejected the request: " + message
                + ". Check the credentials, the region and the bucket policy. skep needs permission to list,"
                + " read, write and delete objects.");
    }
}
