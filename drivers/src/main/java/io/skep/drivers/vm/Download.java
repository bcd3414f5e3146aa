package io.skep.drivers.vm;

import io.skep.plans.core.format.AtomicFile;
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
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Downloads one large file. Resumes a partial download if the server confirms that the file is unchanged, and otherwise
 * starts over.
 *
 * @param progress receives a progress message for every 10% downloaded
 */
record Download(URI source, Path target, Consumer<String> progress) {

    private static final JdkHttpTransport TRANSPORT = JdkHttpTransport.forDownloads();

    /** Downloads the file and verifies its checksum. The target file appears only once it is complete. */
    void run(Optional<Checksum> expected) throws IOException, InterruptedException {
        boolean resumed = Files.exists(partialFile());
        fetch();
        if (resumed && !matchesChecksum(expected)) {
            progress.accept("The partial download of " + target.getFileName() + " is corrupt. Downloading it again");
            discardPartial();
            fetch();
        }
        if (!matchesChecksum(expected)) {
            discardPartial();
            throw new IOException("the downloaded file does not match its checksum");
        }
        AtomicFile.moveIntoPlace(partialFile(), target);
        Files.deleteIfExists(etagFile());
    }

    private boolean matchesChecksum(Optional<Checksum> expected) {
        return expected.isEmpty() || expected.get().matches(partialFile());
    }

    /** Downloads a short text file. */
    static String fetchText(URI source) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(source).timeout(Duration.ofSeconds(60)).build();
        HttpResponse<String> response = TRANSPORT.send(request, BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(source + " returned HTTP " + response.statusCode());
        }
        return response.body();
    }

    private void fetch() throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(source);
        long offset = Files.exists(partialFile()) && Files.exists(etagFile()) ? Files.size(partialFile()) : 0;
        if (offset > 0) {
            request.header("Range", "bytes=" + offset + "-").header("If-Range", Files.readString(etagFile()));
        }
        HttpResponse<InputStream> response = TRANSPORT.send(request.build(), BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            switch (response.statusCode()) {
                case 206 -> write(response, body, offset);
                case 200 -> {
                    discardPartial();
                    response.headers()
                            .firstValue("ETag")
                            .filter(etag -> etag.startsWith("\""))
                            .ifPresent(this::saveEtag);
                    write(response, body, 0);
                }
                case 416 -> {
                    // The previous attempt had already received the whole file.
                    progress.accept("Downloaded " + target.getFileName());
                }
                default -> throw new IOException("the server returned HTTP " + response.statusCode());
            }
        }
    }

    private void write(HttpResponse<?> response, InputStream body, long offset) throws IOException {
        long size =
                offset + response.headers().firstValueAsLong("Content-Length").orElse(0);
        progress.accept((offset > 0 ? "Downloading the rest of " : "Downloading ") + source + " ("
                + ((size - offset) >> 20) + " MB)");
        long received = offset;
        try (OutputStream file =
                Files.newOutputStream(partialFile(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            byte[] buffer = new byte[1 << 18];
            for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
                file.write(buffer, 0, read);
                if (size > 0 && (received + read) * 10 / size > received * 10 / size) {
                    progress.accept(
                            "Downloaded " + (received + read) * 10 / size * 10 + "% of " + target.getFileName());
                }
                received += read;
            }
        }
    }

    private void saveEtag(String etag) {
        try {
            Files.writeString(etagFile(), etag);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + etagFile(), e);
        }
    }

    private void discardPartial() throws IOException {
        Files.deleteIfExists(partialFile());
        Files.deleteIfExists(etagFile());
    }

    private Path partialFile() {
        return target.resolveSibling(target.getFileName() + ".part");
    }

    private Path etagFile() {
        return target.resolveSibling(target.getFileName() + ".version");
    }
}
