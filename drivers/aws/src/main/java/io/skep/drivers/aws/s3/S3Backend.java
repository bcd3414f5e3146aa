package io.skep.drivers.aws.s3;

import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.backends.s3.S3Settings;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Stores a state in an S3 bucket. Entries are created by {@code PUT} with {@code If-None-Match: *}. Before creating the
 * first entry, this class checks that the server honors that header, because otherwise two processes could both acquire
 * the lock.
 */
final class S3Backend implements RemoteBackend {
    private static final int MAX_CONCURRENT_READS = 8;
    private static final String PROBE_NAME = "conditional-writes";

    private final S3Settings settings;
    private final S3Requests requests;
    private boolean conditionalWritesChecked;

    S3Backend(S3Settings settings, S3Requests requests) {
        this.settings = settings;
        this.requests = requests;
    }

    @Override
    public String location() {
        return settings.location();
    }

    @Override
    public boolean create(String name, byte[] content) throws IOException {
        checkConditionalWrites();
        return putIfAbsent(name, content);
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        Optional<byte[]> content = get(name);
        return isDirectory(name, content) ? Optional.empty() : content;
    }

    @Override
    public boolean isDirectory(String name) throws IOException {
        return isDirectory(name, get(name));
    }

    /** SeaweedFS answers a request for the prefix of other keys with an empty object, which it does not list. */
    private boolean isDirectory(String name, Optional<byte[]> content) throws IOException {
        return content.filter(bytes -> bytes.length == 0).isPresent()
                && !list(name).contains(name);
    }

    private Optional<byte[]> get(String name) throws IOException {
        return requests.sendExpecting(
                Set.of(404),
                "GET",
                s3 -> s3.getObjectAsBytes(get -> get.bucket(settings.bucket()).key(settings.key(name)))
                        .asByteArray());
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
            if (e.getCause() instanceof RuntimeException permanent) {
                throw permanent;
            }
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
            ListObjectsV2Request request = ListObjectsV2Request.builder()
                    .bucket(settings.bucket())
                    .prefix(settings.key(prefix))
                    .continuationToken(continuationToken.orElse(null))
                    .build();
            ListObjectsV2Response page = requests.send("LIST", s3 -> s3.listObjectsV2(request));
            page.contents()
                    .forEach(object ->
                            names.add(object.key().substring(settings.key("").length())));
            continuationToken =
                    Optional.ofNullable(page.nextContinuationToken()).filter(token -> !token.isEmpty());
        } while (continuationToken.isPresent());
        names.remove(PROBE_NAME);
        return names;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        requests.send("PUT", s3 -> s3.putObject(putRequest(name, content).build(), RequestBody.fromBytes(content)));
    }

    @Override
    public void remove(Collection<String> names) throws IOException {
        for (String name : names) {
            requests.sendExpecting(
                    Set.of(404),
                    "DELETE",
                    s3 -> s3.deleteObject(
                            delete -> delete.bucket(settings.bucket()).key(settings.key(name))));
        }
    }

    /**
     * Removes this state's objects. Objects under a deeper prefix are kept, because they may belong to another state
     * whose key is nested under this one's.
     */
    @Override
    public void clear() throws IOException {
        List<String> names = list("").stream()
                .filter(name -> name.matches("[^/]+(/(\\d{9}|" + RemoteBackendAdapter.REWRITTEN_PART + "))?"))
                .toList();
        remove(names);
        // A server with directories keeps them when they are empty, and then refuses objects with their names.
        remove(names.stream()
                .filter(name -> name.contains("/"))
                .map(name -> name.substring(0, name.indexOf('/')))
                .distinct()
                .toList());
        remove(List.of(PROBE_NAME));
    }

    private boolean putIfAbsent(String name, byte[] content) throws IOException {
        PutObjectRequest request = putRequest(name, content).ifNoneMatch("*").build();
        return requests.sendExpecting(
                        Set.of(412),
                        S3Requests.CONDITIONAL_PUT,
                        s3 -> s3.putObject(request, RequestBody.fromBytes(content)))
                .isPresent();
    }

    /** A bucket with Object Lock demands a checksum, and {@code Content-MD5} is the one that every server knows. */
    private PutObjectRequest.Builder putRequest(String name, byte[] content) {
        return PutObjectRequest.builder()
                .bucket(settings.bucket())
                .key(settings.key(name))
                .contentMD5(Md5Utils.md5AsBase64(content));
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
            throw new UserError(
                    "The S3 server for " + location() + " ignores If-None-Match, " + S3Requests.NO_CONDITIONAL_WRITES);
        }
        conditionalWritesChecked = true;
    }
}
