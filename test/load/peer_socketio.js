// A room of https://socket.io: whatever one says, all are told.
const [address, folder] = process.argv.slice(2)
const fs = require('fs')
const [host, port] = address.split(':')
const server = require('https').createServer({ key: fs.readFileSync(folder + '/key.pem'), cert: fs.readFileSync(folder + '/cert.pem') })
const io = new (require('socket.io').Server)(server, { pingInterval: 24 * 3600 * 1000, pingTimeout: 3600 * 1000 })
io.on('connection', one => one.on('said', what => io.emit('said', what)))
server.listen(port, host)
