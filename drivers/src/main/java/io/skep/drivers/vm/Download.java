package io.skep.drivers.vm;

import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Downloads one large file. Resumes a partial download if the server confirms that the file is unchanged, and otherwise
 * starts over.
 *
 * @param lines receives a progress message for every 10% downloaded
 */
record Download(URI from, Path to, Consumer<String> lines) {

    private static final JdkHttpTransport TRANSPORT = JdkHttpTransport.forDownloads();

    /** Downloads the file and verifies its checksum. The target file appears only once it is complete. */
    void run(Optional<Checksum> expected) throws IOException, InterruptedException {
        boolean resumed = Files.exists(part());
        fetch();
        if (resumed && !whole(expected)) {
            lines.accept("The partial download of " + to.getFileName() + " is corrupt. Downloading it again");
            forget();
            fetch();
        }
        if (!whole(expected)) {
            forget();
            throw new IOException("the downloaded file does not match its checksum");
        }
        Files.move(part(), to, StandardCopyOption.ATOMIC_MOVE);
        Files.deleteIfExists(version());
    }

    private boolean whole(Optional<Checksum> expected) {
        return expected.isEmpty() || expected.get().matches(part());
    }

    /** Downloads a short text file. */
    static String text(URI from) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(from).timeout(Duration.ofSeconds(60)).build();
        HttpResponse<String> answer = TRANSPORT.send(request, BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IOException(from + " returned HTTP " + answer.statusCode());
        }
        return answer.body();
    }

    private void fetch() throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(from);
        long there = Files.exists(part()) && Files.exists(version()) ? Files.size(part()) : 0;
        if (there > 0) {
            request.header("Range", "bytes=" + there + "-").header("If-Range", Files.readString(version()));
        }
        HttpResponse<InputStream> answer = TRANSPORT.send(request.build(), BodyHandlers.ofInputStream());
        try (InputStream body = answer.body()) {
            switch (answer.statusCode()) {
                case 206 -> write(answer, body, there);
                case 200 -> {
                    forget();
                    answer.headers()
                            .firstValue("ETag")
                            .filter(tag -> tag.startsWith("\""))
                            .ifPresent(this::remember);
                    write(answer, body, 0);
                }
                case 416 -> {
                    // The previous attempt had already received the whole file.
                    lines.accept("Downloaded " + to.getFileName());
                }
                default -> throw new IOException("the server returned HTTP " + answer.statusCode());
            }
        }
    }

    private void write(HttpResponse<?> answer, InputStream body, long there) throws IOException {
        long size = there + answer.headers().firstValueAsLong("Content-Length").orElse(0);
        lines.accept(
                (there > 0 ? "Downloading the rest of " : "Downloading ") + from + " (" + ((size - there) >> 20) + " MB)");
        long came = there;
        try (OutputStream file = Files.newOutputStream(part(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            byte[] piece = new byte[1 << 18];
            for (int read = body.read(piece); read >= 0; read = body.read(piece)) {
                file.write(piece, 0, read);
                if (size > 0 && (came + read) * 10 / size > came * 10 / size) {
                    lines.accept("Downloaded " + (came + read) * 10 / size * 10 + "% of " + to.getFileName());
                }
                came += read;
            }
        }
    }

    private void remember(String tag) {
        try {
            Files.writeString(version(), tag);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot write " + version(), failed);
        }
    }

    private void forget() throws IOException {
        Files.deleteIfExists(part());
        Files.deleteIfExists(version());
    }

    private Path part() {
        return to.resolveSibling(to.getFileName() + ".part");
    }

    private Path version() {
        return to.resolveSibling(to.getFileName() + ".version");
    }
}
