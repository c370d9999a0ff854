package parley.chat.testing

import java.io.File
import java.net.InetAddress
import java.net.ServerSocket

/** The command line of a test's node. */
internal class Command(setup: File?, options: List<String>, command: List<String>, env: Map<String, String>) {
    private val given =
        command.ifEmpty { wordsOf(System.getenv("PARLEYD_COMMAND").orEmpty()) }.ifEmpty { installedServer(env) }
    private val values = twoFreePorts().let { (port, operatorPort) ->
        val folder = setup?.parent ?: File("").absolutePath
        mapOf("{port}" to "$port", "{operator_port}" to "$operatorPort", "{setup_dir}" to folder)
    }.filterKeys { name -> given.any { name in it } }

    val words: List<String> = buildList {
        given.mapTo(this) { word -> word.replace(Regex("\\{\\w+\\}")) { values[it.value] ?: it.value } }
        addAll(listOf("--dev", "--fixture"))
        if (setup != null) addAll(listOf("--setup", if ("{setup_dir}" in values) setup.name else setup.path))
        addAll(options)
    }

    /** The addresses of the ports that the command publishes. They replace those that the node prints. */
    val url = values["{port}"]?.let { "http://127.0.0.1:$it" }
    val operatorUrl = values["{operator_port}"]?.let { "http://127.0.0.1:$it" }
}

private const val IMAGE = "parley:0.7.0"

private fun installedServer(env: Map<String, String>): List<String> {
    val folders = System.getenv("PATH").orEmpty().split(File.pathSeparator)
    val found = listOf("parleyd", "docker", "podman")
        .find { name -> folders.any { File(it, name).exists() || File(it, "$name.exe").exists() } }
    if (found == null || found == "parleyd") return listOf("parleyd")
    // Only root can read the caller's folder under every engine.
    return wordsOf("$found run --rm -i --pull never --user 0 --security-opt label=disable") +
        wordsOf("-p 127.0.0.1:{port}:7710 -p 127.0.0.1:{operator_port}:7712 -v {setup_dir}:/setup:ro -w /setup") +
        (env.keys - "PATH").flatMap { listOf("-e", it) } +
        wordsOf("$IMAGE --listen 0.0.0.0:7710 --http-listen 0.0.0.0:7712 --dev-container")
}

internal fun wordsOf(line: String) = Regex("(?:\"[^\"]*\"|'[^']*'|\\S)+").findAll(line)
    .map { it.value.replace(Regex("\"([^\"]*)\"|'([^']*)'"), "$1$2") }.toList()

private fun twoFreePorts() =
    List(2) { ServerSocket(0, 1, InetAddress.getByName("127.0.0.1")) }.map { probe -> probe.use { it.localPort } }
