// The stock y-websocket server (https://yjs.dev) over TLS, for comparison.
const [address, folder] = process.argv.slice(2)
const fs = require('fs')
const [host, port] = address.split(':')
const { setupWSConnection } = require('y-websocket/bin/utils')
const server = require('https').createServer({ key: fs.readFileSync(folder + '/key.pem'), cert: fs.readFileSync(folder + '/cert.pem') })
new (require('ws').WebSocketServer)({ server }).on('connection', setupWSConnection)
server.listen(port, host)
